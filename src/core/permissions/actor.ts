// Who acts: an account with its grants, the console, or the system itself.
import type {Mandate} from './mandate.ts'

/** All roles. Whoever has an account tied to an official may read his own file without any of them. */
export const roles = [
  'administrator',
  'governor',
  'deputy-governor',
  'front-office',
  'head-of-office',
  'chief-auditor',
  'auditor',
  'external-assessor',
  'hr-head',
  'hr-officer',
  'agency-hr-clerk',
  'committee-secretary',
  'committee-member',
  'unit-head',
  'auditee-contact',
  'peer-reviewer',
  'centre-head',
  'centre-officer',
  'centre-contact',
  'control-secretary',
  'control-contact',
  'privacy-officer',
] as const

export type Role = (typeof roles)[number]

/**
 * A role over a scope, from a day to a day, both included. `scopeKind` names the kind, which one module owns and
 * resolves.
 */
export type Grant = {id: string; role: Role; scopeKind: string; scopeId: string | null; from: string; to: string | null}

export type Actor = {
  kind: 'account' | 'console' | 'system' | 'nobody'
  accountId: string | null
  /** The name written in the trail. */
  name: string
  officialId: string | null
  /** Grants in force on the actor's day. */
  grants: Grant[]
  /** What the actor may decide in another's place on that day. */
  mandates: Mandate[]
  /** The token with which a program acts for the account. */
  token?: {id: string; name: string}
}

/** The actor's name, with a token's name and the end of its id, as the page of tokens shows them. */
export const nameInTrail = ({name, token}: Pick<Actor, 'name' | 'token'>): string =>
  token ? `${name.slice(0, 179)} (API: ${token.name} #${token.id.slice(-6)})` : name

export const nobody: Actor = {kind: 'nobody', accountId: null, name: '-', officialId: null, grants: [], mandates: []}

/** The actor of background work, such as nightly checks. */
export const system: Actor = {
  kind: 'system',
  accountId: null,
  name: 'Mukda',
  officialId: null,
  grants: [],
  mandates: [],
}

/** The actor of the command line, named after the operating system's user. */
export const console = (user: string): Actor => ({
  kind: 'console',
  accountId: null,
  name: `console:${user}`,
  officialId: null,
  grants: [],
  mandates: [],
})

export const hasRole = (actor: Actor, ...wanted: Role[]): boolean =>
  actor.grants.some((grant) => wanted.includes(grant.role))
