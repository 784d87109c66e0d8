import type {Alert, AlertValue, DefineAbilities, Role, Translate} from '#core'
import type {Json} from '#lib'
import type {Day} from '#thai'

/** An alert for the oversight officers. `message` holds the message key and its values as JSON. */
export type AlertTable = {
  id: string
  message: Json<Alert>
  subject: string
  subjectId: string
  unitId: string | null
  concerns: string | null
  causedBy: string | null
  causedByName: string
  raisedOn: Day
  raisedAt: string
  acknowledgedOn: Day | null
  acknowledgedByName: string | null
}

declare module '#core' {
  interface Database {
    alert: AlertTable
  }
  interface Permissions {
    /**
     * `read` and `acknowledge` are checked against the alert's unit. `follow` permits reading the alerts about accounts
     * and role grants.
     */
    Alert: 'read' | 'acknowledge' | 'follow'
  }
}

export const alertsPath = '/alerts'

/**
 * The roles of the oversight officers, who approve and review each other's sensitive actions. Even the smallest office
 * has two such officers: the head of HR and the chief auditor.
 */
export const overseerRoles = ['governor', 'head-of-office', 'chief-auditor', 'hr-head'] as const satisfies Role[]

/**
 * The oversight roles that are filled when an office is first set up. Their first holders are trusted without
 * confirmation, because no one existed yet who could confirm them.
 */
export const initialOverseerRoles: readonly Role[] = ['hr-head', 'chief-auditor']

export const abilities: DefineAbilities = ({actor, allow, has, provinces}) => {
  if (actor.kind !== 'account' || actor.token) return
  allow('read', 'Alert', {provinceId: {$in: provinces(...overseerRoles, 'auditor')}})
  allow('acknowledge', 'Alert', {provinceId: {$in: provinces(...overseerRoles)}})
  // Administrators may follow alerts as a safeguard. If an office has two oversight officers and one removes the other,
  // nobody else is left to see the alert about it.
  if (has('administrator')) allow('follow', 'Alert')
}

export function formatAlertValue(value: AlertValue, t: Translate): string | number {
  if (typeof value !== 'object') return value
  return Array.isArray(value) ? value.map((each) => formatAlertValue(each, t)).join(', ') : formatAlert(value, t)
}

export const formatAlert = ({key, values = {}}: Alert, t: Translate): string =>
  t(key, Object.fromEntries(Object.entries(values).map(([name, value]) => [name, formatAlertValue(value, t)])))
