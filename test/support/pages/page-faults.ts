import type {Client} from '../app.ts'

/**
 * Lists the pages that return a server error to any of the clients in `readers`, or that none of them can open. A page
 * that denies access to every client was never rendered, so it counts as broken.
 */
export async function listBrokenPages(readers: Client[], pages: string[]): Promise<string[]> {
  const faults: string[] = []
  for (const page of pages) {
    const statuses: number[] = []
    for (const reader of readers) statuses.push((await reader.get(page)).status)
    if (!statuses.includes(200) || statuses.some((status) => status >= 500)) faults.push(`${page}: ${statuses}`)
  }
  return faults
}
