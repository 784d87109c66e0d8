// Conflicts of interest: asks the modules who has a private tie to a matter that he is to judge or to audit.
import type {Deps} from '#core'

type Person = {id: string; officialId: string | null; accountId?: string | null}

type Matter = {names?: string[]; words?: string; agencyId?: string}

/** The ids of those people who have a private tie to somebody named, in a list or in a text, or to an agency. */
export type TiedTo = (deps: Deps, people: readonly Person[], matter: Matter) => Promise<string[]>

declare module '#core' {
  interface Module {
    tiedTo?: TiedTo
  }
}

/** Show the answer only to whoever decides who takes part, and to the person himself. */
export const tiedTo = async (deps: Deps, people: readonly Person[], matter: Matter) =>
  new Set((await Promise.all(deps.modules.map((module) => module.tiedTo?.(deps, people, matter) ?? []))).flat())
