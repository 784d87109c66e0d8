import type {ExecutionContext} from 'ava'
import type {Client} from '../app.ts'
import {send} from '../committee/meetings.ts'
import {appraisalOffice, formOf, indicators, levels, openRound, sendNow} from '../performance/appraisals.ts'

export const teamwork = 'การทำงานเป็นทีม'
export const development = '/duties/development'

/**
 * Sets up an office on 5 April 2570 with one reviewed appraisal. The official scored low in teamwork, and has entered
 * one development need.
 */
export async function appraisedOffice(t: ExecutionContext) {
  const office = await appraisalOffice(t)
  const {deps, head, official, governor, hr} = office
  const round = await openRound(t, office)
  const {address: path, share} = await formOf(deps, official.id)
  await sendNow(t, head.client, `${share()}/indicators`, {...indicators, agreed: 'yes'})
  await send(t, official.client, `${path}/development`, {
    need: 'การใช้ตารางคำนวณ',
    way: 'เรียนออนไลน์',
    period: 'พฤษภาคม',
  })
  await sendNow(t, head.client, `${share()}/scores`, {...levels('4'), competency4: '3', competency5: '2.99'})
  await sendNow(t, governor, `${path}/review`, {agrees: 'yes'})
  const tell = () => send(t, hr, `${round}/results`)
  return {...office, form: path, begin: `${development}/plans?appraisal=${path.split('/').at(-1)}`, tell}
}

export const read = async (client: Client, path: string) => (await client.getJson(path)).json()

export const course = (more: Record<string, string> = {}) => ({
  title: 'ทีมงานที่ดี',
  need: teamwork,
  provider: 'ocsc',
  trainingKind: 'course',
  startsOn: '1/4/2570',
  endsOn: '2/4/2570',
  hours: '12',
  places: '2',
  budget: '20,000',
  ...more,
})
