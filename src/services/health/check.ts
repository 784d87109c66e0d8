// What a health check is, and the results that it can have.
import type {Deps} from '#core'
import type {Message} from '#lib'
import type {Lang} from '#thai'

/**
 * Qualifies a result that is not a fault: `warning` names a risk that the office may accept, and `unchecked` means that
 * Mukda cannot tell. Both can last for years, so they leave `ok` true and trigger no alert in a monitoring system.
 */
type Caveat = 'warning' | 'unchecked'

/**
 * The named and translated result of a health check. `pending` means that something has not happened yet but is not
 * overdue, which is neither OK nor a fault.
 */
export type HealthCheckReport = {name: string; ok: boolean; pending: boolean; caveat: Caveat | null; message: string}

export const needsAttention = ({ok, pending}: HealthCheckReport): boolean => !ok && !pending

export type HealthCheckStatus = 'ok' | Caveat | 'pending' | 'fault'

export function statusOfCheck({ok, pending, caveat}: HealthCheckReport): HealthCheckStatus {
  if (ok) return caveat ?? 'ok'
  return pending ? 'pending' : 'fault'
}

export type HealthResult = {ok: boolean; pending?: boolean; caveat?: Caveat; message: Message | string}

/** A check returns null if it has nothing to report, and is then not listed. */
export type HealthCheck = (deps: Deps, lang: Lang) => Promise<HealthResult | null>

export const buildHealthResult = (ok: boolean, key: string, values?: Message['values']): HealthResult => ({
  ok,
  message: values ? {key, values} : {key},
})
