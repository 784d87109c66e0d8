import type {Client} from './app.ts'

/** The pages that fail for a reader, and those that open for none: a refusal does not show that a page works. */
export async function pageFaults(readers: Client[], pages: string[]): Promise<string[]> {
  const faults: string[] = []
  for (const page of pages) {
    const statuses: number[] = []
    for (const reader of readers) statuses.push((await reader.get(page)).status)
    if (!statuses.includes(200) || statuses.some((status) => status >= 500)) faults.push(`${page}: ${statuses}`)
  }
  return faults
}
