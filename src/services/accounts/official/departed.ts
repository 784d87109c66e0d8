// Finds officials who have retired or left. Role grants cannot answer this, because a role is ended only after its
// holder has gone.
import type {Deps, Reader} from '#core'
import type {Day} from '#thai'

declare module '#core' {
  interface Module {
    /** Returns the ids among `officialIds` of the officials who have retired or left by `day`. */
    departedOfficials?(db: Reader, officialIds: string[], day: Day): Promise<string[]>
  }
}

type Person = {name: string; officialId?: string | null}

/** Leaves out the people whose personnel file shows that they have retired or left by a day. */
export async function excludeDepartedOfficials<P extends Person>(
  {modules}: Pick<Deps, 'modules'>,
  db: Reader,
  people: readonly P[],
  day: Day,
): Promise<P[]> {
  const ids = people.flatMap(({officialId}) => officialId ?? [])
  const departed: string[] = []
  for (const module of modules) departed.push(...((await module.departedOfficials?.(db, ids, day)) ?? []))
  return people.filter(({officialId}) => !officialId || !departed.includes(officialId))
}

export const hasDeparted = async (deps: Pick<Deps, 'modules'>, db: Reader, person: Person, day: Day) =>
  (await excludeDepartedOfficials(deps, db, [person], day)).length === 0
