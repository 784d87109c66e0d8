import type {ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {runJobs, scheduleJob} from '#services/jobs'
import {digestJob} from '#services/notifications/planning.ts'
import {advanceClockMinutes, setConfirmedEmail, startTestMailServer} from './smtp.ts'

export const testEmailAddress = (accountId: string): string => `${accountId.toLowerCase()}@example.go.th`

/**
 * Enables email and gives every account an address. `soon` advances the clock by a minute, and `morning` runs a day's
 * digest. Both return the delivered emails.
 */
export async function enableTestEmailNotifications(t: Pick<ExecutionContext, 'teardown'>, deps: Deps, site?: string) {
  const smtp = await startTestMailServer(t, deps, site)
  for (const {id} of await deps.db.selectFrom('account').select('id').execute())
    await setConfirmedEmail(deps, id, testEmailAddress(id))
  async function soon() {
    advanceClockMinutes(deps, 1)
    await runJobs(deps)
    return smtp.deliver()
  }
  async function morning(day: string) {
    deps.clock.today = () => day
    await scheduleJob(deps.db, {kind: digestJob, slot: digestJob})
    return soon()
  }
  return {smtp, soon, morning}
}
