// Finds possible conflicts of interest by asking the modules who has a private interest in a matter that they are to
// decide or audit.
import type {Deps} from '#core'

type Person = {id: string; officialId: string | null; accountId?: string | null}

type Matter = {names?: string[]; words?: string; agencyId?: string}

/**
 * Returns the IDs of those `people` who have a conflict of interest in a matter. That means a private interest in its
 * agency, or in a party that appears in `matter.names` or in the text `matter.words`.
 */
export type InterestConflictFinder = (deps: Deps, people: readonly Person[], matter: Matter) => Promise<string[]>

declare module '#core' {
  interface Module {
    tiedTo?: InterestConflictFinder
  }
}

/**
 * Returns the ids of the people with a possible conflict of interest in a matter. Show the result only to the person
 * concerned and to the user who decides who takes part.
 */
export const findConflictedPeople = async (deps: Deps, people: readonly Person[], matter: Matter) =>
  new Set((await Promise.all(deps.modules.map((module) => module.tiedTo?.(deps, people, matter) ?? []))).flat())
