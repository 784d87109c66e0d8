// Detects two accounts that hold the role of an office's head at the same time. Both could then sign, and documents
// would name the wrong head or none.
import {type Reader, type Role, rowById} from '#core'
import type {Message} from '#lib'
import type {TaskLoader} from '#services/tasks'
import {listGrantsForRoles} from './role-grant.store.ts'
import {getGrantEndDate, grantPeriodsOverlap, grantState} from './role-grant.ts'

const headRoles: readonly Role[] = ['governor', 'head-of-office', 'chief-auditor', 'unit-head']

type Grant = Awaited<ReturnType<typeof listGrantsForRoles>>[number]
type Term = Pick<Grant, 'accountId' | 'role' | 'scopeId' | 'fromDay' | 'toDay'>
type PlacedTerm = Term & Pick<Grant, 'provinceId'>

const officeKey = ({role, scopeId, provinceId}: PlacedTerm) => `${role} ${role === 'unit-head' ? scopeId : provinceId}`

const termsConflict = (one: PlacedTerm, other: PlacedTerm): boolean =>
  one.accountId !== other.accountId && officeKey(one) === officeKey(other) && grantPeriodsOverlap(one, other)

/**
 * Returns a warning for every other account that holds, or awaits confirmation for, the same head role during the given
 * term.
 */
export async function listDuplicateHolderWarnings(db: Reader, term: Term): Promise<Message[]> {
  if (!headRoles.includes(term.role)) return []
  const provinceId = (await rowById(db, 'unit', term.scopeId ?? ''))?.provinceId ?? null
  return (await listGrantsForRoles(db, {roles: [term.role]}))
    .map((other) => ({...other, toDay: getGrantEndDate(other)}))
    .filter((other) => other.closedAt === null && grantState(other, other.fromDay) !== 'refused')
    .filter((other) => (other.toDay ?? other.fromDay) >= other.fromDay && termsConflict({...term, provinceId}, other))
    .map(({name, fromDay}) => ({
      key: 'identity.twoHolders.warning',
      values: {name, day: fromDay > term.fromDay ? fromDay : term.fromDay},
    }))
}

/**
 * Lists a task wherever two accounts hold the same head role for overlapping dates. The task links to the earlier
 * holder's role assignment, because the usual cause is that it has no end date.
 */
export const duplicateHolderTasks: TaskLoader = async ({db, clock}) => {
  const grants = (await listGrantsForRoles(db, {roles: headRoles})).filter(
    (grant) => grant.closedAt === null && ['in-force', 'coming'].includes(grantState(grant, clock.today())),
  )
  return grants.flatMap((grant, at) => {
    const later = grants.slice(0, at).find((other) => termsConflict(grant, other))
    if (!later) return []
    return {
      label: {key: 'identity.twoHolders.task'},
      about: {key: 'identity.twoHolders.about', values: {role: grant.role, name: grant.name, other: later.name}},
      href: `/accounts/grants/${grant.id}`,
    }
  })
}
