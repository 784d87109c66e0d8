import type {Alert, AlertValue, DefineAbilities, Role, Translate} from '#core'
import type {Json} from '#lib'
import type {Day} from '#thai'

/** `message`: the key and the values of its sentence, as JSON. */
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
    /** `read` and `acknowledge` are asked of the alert's unit. `follow`: to read those about accounts and roles. */
    Alert: 'read' | 'acknowledge' | 'follow'
  }
}

export const alertsPath = '/alerts'

/** They are each other's second person. The smallest office has two of them, HR and the chief auditor. */
export const overseers = ['governor', 'head-of-office', 'chief-auditor', 'hr-head'] as const satisfies Role[]

/** An office begins with one of these, so they count although nobody could confirm them. */
export const firstOverseers: readonly Role[] = ['hr-head', 'chief-auditor']

export const abilities: DefineAbilities = ({actor, allow, has, provinces}) => {
  if (actor.kind !== 'account' || actor.token) return
  allow('read', 'Alert', {provinceId: {$in: provinces(...overseers, 'auditor')}})
  allow('acknowledge', 'Alert', {provinceId: {$in: provinces(...overseers)}})
  // when one overseer removes the other, only the administrator is left to hear of it
  if (has('administrator')) allow('follow', 'Alert')
}

export function valueText(value: AlertValue, t: Translate): string | number {
  if (typeof value !== 'object') return value
  return Array.isArray(value) ? value.map((each) => valueText(each, t)).join(', ') : alertText(value, t)
}

export const alertText = ({key, values = {}}: Alert, t: Translate): string =>
  t(key, Object.fromEntries(Object.entries(values).map(([name, value]) => [name, valueText(value, t)])))
