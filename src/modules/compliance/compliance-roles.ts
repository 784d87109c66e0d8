import type {Actor, Role} from '#core'
import {isSingleRecordRole} from '#services/accounts'

/**
 * Whether the user has a role that is not limited to one record, as a peer reviewer's is. Users with only such limited
 * roles can read their record's compliance results, but get no tasks to fix them.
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
