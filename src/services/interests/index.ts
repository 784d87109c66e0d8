// Finds possible conflicts of interest by asking the modules who has a private interest in a matter that they are to
// decide or audit.
import type {Deps} from '#core'

type Person = {id: string; officialId: string | null; accountId?: string | null}

type Matter = {names?: string[]; words?: string; agencyId?: string}

/**
 * Returns the ids of the people who have a private interest in the matter's agency, or in a party named in its list of
 * names or its text.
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
