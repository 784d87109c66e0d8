// Finds the requests that wait for a second person although no such person remains, and says how to resolve each.
import {type Ability, type Caller, can, cliCommand, type Deps, type Role, type Translate, translator} from '#core'
import type {Message} from '#lib'
import type {Task, TaskLoader} from '#services/tasks'
import type {Lang} from '#thai'
import {callout} from '#web'
import {getCachedActorAndAbility} from '../account/account-actor.ts'
import {grantConfirmerRoles} from '../role-grant/role-grant.ts'
import {filterAccountRecoveriesInScope} from './peer-scope.store.ts'
import {isEligibleSecondPerson} from './second-person.ts'
import {
  listSignedInRoleHolders,
  listWaitingFactorResets,
  listWaitingGrants,
  listWaitingLinks,
  mayHaveWaitingRequest,
} from './stalled-requests.store.ts'

/**
 * A request that nobody can confirm. `problem` and `remedy` are shown to the administrator, who may not be allowed to
 * open `href`, the page for the person whom the request concerns. `mayRead` hides it from a person without access.
 */
export type StalledRequest = {problem: Message; remedy: Message; href: string; mayRead?: (ability: Ability) => boolean}

/** Lists the stalled requests that one account waits for or, if `accountId` is null, all of them. */
export type StalledRequestLoader = (deps: Deps, accountId: string | null) => Promise<StalledRequest[]>

declare module '#core' {
  interface Module {
    stalledRequests?: StalledRequestLoader
  }
}

/**
 * Whether a holder of one of the roles passes `mayConfirm`. Accounts that have never signed in do not count, because
 * they may never do so.
 */
export async function hasConfirmerAmong(
  deps: Deps,
  roles: readonly Role[],
  mayConfirm: (caller: Pick<Caller, 'actor' | 'ability'>) => boolean | Promise<boolean>,
): Promise<boolean> {
  const day = deps.clock.today()
  for (const role of new Set(roles))
    for (const account of await listSignedInRoleHolders(deps.db, {role, day}))
      if (await mayConfirm(await getCachedActorAndAbility(deps, account, day))) return true
  return false
}

/** The remedy where the command line cannot stand in for the second person, so that somebody must get the role. */
export const appointConfirmerRemedy: Message = {
  key: 'identity.stalled.appoint',
  values: {command: `${cliCommand} account grant NAME --role ROLE --unit UNIT`},
}

const consoleRemedy = (command: string): Message => ({
  key: 'identity.stalled.run',
  values: {command: `${cliCommand} account ${command} --alone`},
})

/** The unit is named by its id, because a name may be ambiguous or need quoting. */
function buildGrantCommand({
  accountName,
  role,
  scopeId,
  fromDay,
  toDay,
}: Awaited<ReturnType<typeof listWaitingGrants>>[number]) {
  const options = Object.entries({role, unit: scopeId, from: fromDay, to: toDay}).filter(([, value]) => value)
  return `grant ${accountName} ${options.map(([name, value]) => `--${name} ${value}`).join(' ')}`
}

/** Lists the roles, password links and second-factor resets that nobody can confirm, in the order of their remedies. */
export const listStalledAccountRequests: StalledRequestLoader = async (deps, accountId) => {
  const {db, clock} = deps
  const today = clock.today()
  const utcDay = clock.now().slice(0, 10)
  if (accountId !== null && !(await mayHaveWaitingRequest(db, {accountId}, utcDay))) return []
  const eligibility = new Map<string | null, Promise<boolean>>()
  const isEligible = ({actor}: Pick<Caller, 'actor'>) =>
    eligibility.getOrInsertComputed(actor.accountId, () => isEligibleSecondPerson({db, actor, today}))
  const isWanted = (row: {accountId: string}) => accountId === null || row.accountId === accountId
  const stalled: StalledRequest[] = []

  for (const grant of (await listWaitingGrants(db, {day: today})).filter(isWanted)) {
    const mayConfirm = ({ability, actor}: Pick<Caller, 'actor' | 'ability'>) =>
      (can(ability, 'confirm', 'RoleGrant', grant) || can(ability, 'record', 'RoleGrant', grant)) && isEligible({actor})
    if (await hasConfirmerAmong(deps, [...grantConfirmerRoles, grant.role], mayConfirm)) continue
    const problem = {key: 'identity.stalled.grant', values: {name: grant.name, role: grant.role}}
    stalled.push({problem, remedy: consoleRemedy(buildGrantCommand(grant)), href: `/accounts/grants/${grant.id}`})
  }

  const recoveries = [
    ['identity.stalled.link', listWaitingLinks, (name: string) => `link ${name}`],
    [
      'identity.stalled.reset',
      listWaitingFactorResets,
      (name: string) => `reset-factor ${name} --why "no second person"`,
    ],
  ] as const
  for (const [key, list, buildCommand] of recoveries)
    for (const row of await list(db, {day: utcDay})) {
      if (!isWanted(row) || row.expiresAt <= clock.now()) continue
      const mayConfirm = async ({ability, actor}: Pick<Caller, 'actor' | 'ability'>) =>
        can(ability, 'confirm', 'AccountLink', row) &&
        (await filterAccountRecoveriesInScope(db, ability, [row], today)).length > 0 &&
        isEligible({actor})
      const roles = row.confirmRole ? [...grantConfirmerRoles, row.confirmRole] : grantConfirmerRoles
      if (await hasConfirmerAmong(deps, roles, mayConfirm)) continue
      const remedy = consoleRemedy(buildCommand(row.accountName))
      stalled.push({problem: {key, values: {name: row.name}}, remedy, href: '/account'})
    }
  return stalled
}

async function collectStalledRequests(deps: Deps, accountId: string | null): Promise<StalledRequest[]> {
  return (await Promise.all(deps.modules.map(({stalledRequests}) => stalledRequests?.(deps, accountId) ?? []))).flat()
}

const describe = (requests: StalledRequest[], t: Translate): string[] => [
  ...new Set(requests.map(({problem, remedy}) => `${t(problem.key, problem.values)} ${t(remedy.key, remedy.values)}`)),
]

/** Builds the notice of stalled requests, or returns null if there are none. */
export function buildStalledRequestsCallout(requests: StalledRequest[], t: Translate) {
  const items = describe(requests, t).map((text) => ({text, href: null}))
  return items.length > 0 ? {...callout('attention', t('identity.stalled.title')), items} : null
}

/** The health check, which appears only while a request is stalled. */
export async function checkSecondPerson(deps: Deps, lang: Lang) {
  const lines = describe(await collectStalledRequests(deps, null), translator(lang))
  return lines.length > 0 ? {ok: false, message: lines.join(' · ')} : null
}

/** Gives the administrator every stalled request with its remedy, and tells other users of their own. */
export const stalledRequestTasks: TaskLoader = async (deps, {ability, actor}) => {
  const isAdministrator = can(ability, 'create', 'Account', {})
  const collected = await collectStalledRequests(deps, isAdministrator ? null : actor.accountId)
  const requests = collected.filter(({mayRead}) => isAdministrator || (mayRead?.(ability) ?? true))
  const distinct = new Map(requests.map((request) => [JSON.stringify([request.problem, request.remedy]), request]))
  return [...distinct.values()].map(
    ({problem, remedy, href}): Task =>
      isAdministrator
        ? {label: problem, about: remedy, href: '/health#checks', kind: 'request'}
        : {label: problem, about: {key: 'identity.stalled.askAdministrator'}, href, isReminder: true},
  )
}
