// Finds officials who have retired or left. Role grants cannot answer this, because a role is ended only after its
// holder has gone.
import {type Ability, canSome, type Deps, type Reader} from '#core'
import type {Day} from '#thai'

declare module '#core' {
  interface Permissions {
    /** Held only by a user who has left the service for good. */
    OwnDeparture: 'read'
  }
  interface Module {
    /** Returns the ids among `officialIds` of the officials who have retired or left by `day`. */
    departedOfficials?(db: Reader, officialIds: string[], day: Day): Promise<string[]>
  }
}

/** Whether the user has left the service for good. It costs no query, so pages use it to choose what to offer. */
export const isFormerOfficial = (ability: Ability): boolean => canSome(ability, 'read', 'OwnDeparture')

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
