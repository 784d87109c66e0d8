// Who acts: an account with its grants, the console, or the system itself.
import type {Mandate} from './mandate.ts'

/** All roles. An account that is linked to an official needs no role to read that official's own file. */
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
 * A role assignment: a role over a scope, for a period that includes both end dates. Each `scopeKind` is owned and
 * resolved by one module.
 */
export type Grant = {id: string; role: Role; scopeKind: string; scopeId: string | null; from: string; to: string | null}

export type Actor = {
  kind: 'account' | 'console' | 'system' | 'nobody'
  accountId: string | null
  /** The name written in the trail. */
  name: string
  officialId: string | null
  /** The role assignments in force on the date for which the actor was loaded. */
  grants: Grant[]
  /** The mandates in force, under which the actor may decide on another's behalf. */
  mandates: Mandate[]
  /** The API token, if other software is acting for the account. */
  token?: {id: string; name: string}
}

/**
 * Formats an actor's name for the audit trail. For an API call it adds the token's name and the end of its ID, as shown
 * on the tokens page.
 */
export const formatActorNameForAuditTrail = ({name, token}: Pick<Actor, 'name' | 'token'>): string =>
  token ? `${name.slice(0, 179)} (API: ${token.name} #${token.id.slice(-6)})` : name

/** The roles of people who take part in the office's work from outside, such as a committee's members. */
const participantRoles: readonly Role[] = [
  'committee-member',
  'external-assessor',
  'peer-reviewer',
  'auditee-contact',
  'centre-contact',
  'control-contact',
]

/** Whether the actor keeps or oversees records, and so has a use for the office's own pages. Never a permission. */
export const hasOfficeRole = ({grants}: {grants: readonly {role: Role}[]}): boolean =>
  grants.some(({role}) => !participantRoles.includes(role))

export const anonymousActor: Actor = {
  kind: 'nobody',
  accountId: null,
  name: '-',
  officialId: null,
  grants: [],
  mandates: [],
}

/** The actor of background work, such as nightly checks. */
export const systemActor: Actor = {
  kind: 'system',
  accountId: null,
  name: 'Mukda',
  officialId: null,
  grants: [],
  mandates: [],
}

/** The actor of the command line, named after the operating system's user. */
export const consoleActor = (user: string): Actor => ({
  kind: 'console',
  accountId: null,
  name: `console:${user}`,
  officialId: null,
  grants: [],
  mandates: [],
})

export const hasRole = (actor: Actor, ...wanted: Role[]): boolean =>
  actor.grants.some((grant) => wanted.includes(grant.role))
