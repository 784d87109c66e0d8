import type {Actor, Role} from '#core'
import {isSingleRecordRole} from '#services/accounts'

/**
 * Whether the user has any role beyond access to a single record. A user without one can read that record's results,
 * but gets no tasks to correct them.
 */
export const hasRoleBeyondSingleRecord = ({grants}: Actor): boolean =>
  grants.some(({role}) => !isSingleRecordRole(role))

const observerRoles: Role[] = ['governor', 'deputy-governor', 'head-of-office', 'front-office']

/**
 * Whether the user only observes compliance. The province's leaders see all results, but other roles maintain and
 * correct the records.
 */
export const isComplianceObserver = ({grants}: Actor): boolean =>
  grants.every(({role}) => observerRoles.includes(role) || isSingleRecordRole(role))
