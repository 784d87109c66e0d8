import type {ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {runJobs} from '#services/jobs'
import type {Client} from '../../app.ts'

export const privacyRootPath = '/duties/privacy'

/** Returns functions that create, approve and carry out disposal lists and place legal holds, through the pages. */
export function createRecordDisposalActions(
  t: ExecutionContext,
  deps: Deps,
  {chief, governor}: Record<'chief' | 'governor', Client>,
) {
  async function offered(who: Client, kind = 'matter'): Promise<string[]> {
    const page = await who.get(`${privacyRootPath}/retention/${kind}/list`)
    t.is(page.status, 200)
    return [...page.text.matchAll(/name="records" type="checkbox" value="(\w+)"/g)].map(([, id]) => id ?? '')
  }

  async function listed(who: Client, kind = 'matter') {
    const sent = await who.post(`${privacyRootPath}/retention/${kind}/list`, {records: await offered(who, kind)})
    t.is(sent.status, 303)
    const path = sent.location ?? ''
    const page = async () => (await who.getJson(path)).json()
    async function sign(signer: Client, fields: object) {
      const papers = deps.db.selectFrom('decision').select(['id', 'version'])
      const {id, version} = await papers.where('subjectId', '=', (await page()).id).executeTakeFirstOrThrow()
      return (await signer.postJson(`/decisions/${id}/signature`, {version, ...fields})).status
    }
    const step = async (name: string, fields: object) =>
      (await who.postJson(`${path}/${name}`, {version: (await page()).version, ...fields})).status
    const order = () => step('destroy', {archives: 'เห็นชอบตามหนังสือ ที่ วธ 1/2580'})
    const fates = async () => (await page()).lines.map(({fate}: {fate: string}) => fate)
    return {
      address: path,
      page,
      sign,
      step,
      order,
      fates,
      async approve() {
        // Check who must sign next. The Chief of the Provincial Office normally gives an opinion before the governor
        // decides. In the example data the Chief has retired by the time records expire, so that step is skipped.
        const {office} = await deps.db
          .selectFrom('decisionStep')
          .innerJoin('decision', 'decision.id', 'decisionId')
          .select('office')
          .where('subjectId', '=', (await page()).id)
          .where('decisionStep.state', '=', 'current')
          .executeTakeFirstOrThrow()
        if (office !== 'governor') t.is(await sign(chief, {outcome: 'agree'}), 200)
        t.is(await sign(governor, {outcome: 'approve'}), 200)
      },
      async destroy() {
        t.is(await order(), 200)
        await runJobs(deps)
        t.is((await page()).state, 'destroyed')
        return fates()
      },
    }
  }

  async function hold(who: Client, scope: string, fields: Record<string, string>) {
    const {status, location} = await who.post(`${privacyRootPath}/holds/new/${scope}`, {reason: 'มีคดีในศาล', ...fields})
    t.is(status, 303)
    const path = location ?? ''
    const release = async (by = who) =>
      (await by.postJson(`${path}/release`, {version: 1, releaseReason: 'คดีถึงที่สุด'})).status
    return {address: path, release}
  }
  return {offered, listed, hold}
}
