import type {ExecutionContext} from 'ava'
import type {NewMatter} from '#modules/damrongtham/matter/matter.actions.ts'
import {runJobs, scheduleJob} from '#services/jobs'
import type {Client} from '../../app.ts'
import {setUpDamrongthamCentre} from './centre.ts'

export const referralLetterInput = {title: 'ถนนเข้าหมู่บ้านขาด', what: 'น้ำเซาะถนนขาด ขอให้ตรวจสอบ', soFar: 'not-yet'}

type Fields = Record<string, string>

/** Sets up a Damrongtham centre with functions for Service Link referrals. `on` changes the current date. */
export async function setUpReferralOffice(t: ExecutionContext) {
  const office = await setUpDamrongthamCentre(t)
  const {deps, officer, chief, district} = office
  const on = (day: string) => Object.assign(deps.clock, {today: () => day})

  function linkAt(path: string) {
    const id = path.split('/').at(-1) ?? ''
    const row = () => deps.db.selectFrom('link').selectAll().where('id', '=', id).executeTakeFirstOrThrow()
    const paper = () =>
      deps.db
        .selectFrom('decision')
        .selectAll()
        .where('subjectId', '=', id)
        .orderBy('id', 'desc')
        .executeTakeFirstOrThrow()
    const send = async (who: Client, name: string, fields: Fields = {}) =>
      who.post(`${path}/${name}`, {version: String((await row()).version), ...fields})
    const act = async (who: Client, name: string, fields: Fields = {}) => {
      const answer = await send(who, name, fields)
      t.is(answer.status, 303, name)
      return answer
    }
    async function sign(fields: Fields = {outcome: 'approve'}) {
      const {id, version} = await paper()
      t.is((await chief.post(`/decisions/${id}/signature`, {version: String(version), ...fields})).status, 303)
    }
    return {
      id,
      address: path,
      row,
      paper,
      send,
      act,
      sign,
      page: async (who = officer) => (await who.getJson(path)).json(),
    }
  }

  async function sorted(entry: Partial<NewMatter> = {}) {
    const matter = await office.matter(entry)
    await matter.put({state: 'ours'})
    const write = (fields: Fields = {}, who = officer) =>
      who.post(`${matter.address}/links/new`, {
        ...referralLetterInput,
        agencyId: fields.outside ? '' : district,
        ...fields,
      })
    async function proposed(fields: Fields = {}, who = officer) {
      const {status, location} = await write(fields, who)
      t.is(status, 303)
      return linkAt(location ?? '')
    }
    async function sent(fields: Fields = {}, who = officer) {
      const link = await proposed(fields, who)
      await link.sign()
      return link
    }
    const stands = async () =>
      Object.values(
        await deps.db
          .selectFrom('matter')
          .select(['state', 'agencyId'])
          .where('id', '=', matter.id)
          .executeTakeFirstOrThrow(),
      )
    return {...matter, write, proposed, sent, stands}
  }

  async function night(day: string) {
    on(day)
    await scheduleJob(deps.db, {kind: 'damrongtham.remind'})
    await runJobs(deps)
  }
  const land = office.named('สำนักงานที่ดินจังหวัดมุกดาหาร').id
  return {...office, land, on, night, linkAt, sorted}
}
