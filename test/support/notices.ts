import type {ExecutionContext} from 'ava'
import type {Parts} from '#core'
import {planJob, runJobs} from '#services/jobs'
import {digestJob} from '#services/notifications/planning.ts'
import {giveAddress, minutesLater, withMail} from './smtp.ts'

export const mailOf = (accountId: string): string => `${accountId.toLowerCase()}@example.go.th`

/** Switches mail on, and gives every account an address. `soon` and `morning` return the mail that arrives then. */
export async function withNotices(t: Pick<ExecutionContext, 'teardown'>, parts: Parts, site?: string) {
  const smtp = await withMail(t, parts, site)
  for (const {id} of await parts.db.selectFrom('account').select('id').execute())
    await giveAddress(parts, id, mailOf(id))
  async function soon() {
    minutesLater(parts, 1)
    await runJobs(parts)
    return smtp.deliver()
  }
  async function morning(day: string) {
    parts.clock.today = () => day
    await planJob(parts.db, {kind: digestJob, slot: digestJob})
    return soon()
  }
  return {smtp, soon, morning}
}
