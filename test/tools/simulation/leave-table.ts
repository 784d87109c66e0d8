import type {SimulatedOffice} from './office.ts'

type Figures = Record<string, number | null>

/**
 * Reads the yearly leave table, and returns a lookup by official ID. The leave of an official who has a row for each of
 * several offices is added up.
 */
export async function readYearlyLeave(office: SimulatedOffice, query: string) {
  const rows = await office.items<{id: string} & Figures>('hr', `/personnel/leave/officials?${query}`)
  return (officialId: string | null): Figures => {
    const [first, ...later] = rows.filter(({id}) => id === officialId)
    const total: Figures = {...first}
    for (const figures of later)
      for (const kind of ['vacation', 'sick', 'personal']) total[kind] = (total[kind] ?? 0) + (figures[kind] ?? 0)
    return total
  }
}
