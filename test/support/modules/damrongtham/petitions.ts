import type {ExecutionContext} from 'ava'
import {changeSetting, changeSettings} from '#services/settings'
import {exampleDistricts} from '../../../../src/example/settings.ts'
import type {Client, TestResponse} from '../../app.ts'
import {submitSetUpForm} from '../../client.ts'
import {setUpDamrongthamCentre} from './centre.ts'

export const anonymousPetitionInput = {
  title: 'ฝายแตก',
  what: 'น้ำไม่ถึงนาทั้งหมู่บ้าน',
  petitionerKind: 'unnamed',
  place: 'ดอนตาล ป่าไร่',
}
export const namedPetitionerInput = {petitionerKind: 'person', name: 'นายคำพัน ไชยสุข', phone: '089-000-0077'}

type Centre = Pick<Awaited<ReturnType<typeof setUpDamrongthamCentre>>, 'deps' | 'bySystem' | 'nobody' | 'officer'>

/** Opens both public portals, and returns functions to submit and track petitions and to post a matter's forms. */
export async function setUpPetitionPortals(t: ExecutionContext, {deps, bySystem, nobody, officer}: Centre) {
  const change = {value: 'on', from: null, to: null, reason: 'เปิดรับเรื่อง', version: 0}
  for (const key of ['centre.open', 'report.open'] as const) await bySystem((tx) => changeSetting(tx, key, change))
  await bySystem((tx) => changeSettings(tx, 'ตำบลของผู้ร้อง', {'centre.places': exampleDistricts}))
  const visitorOf = (answer: TestResponse) => nobody.as(answer.headers.getSetCookie()[0]?.split(';')[0] ?? null)
  const rowOf = (id: string) => deps.db.selectFrom('matter').selectAll().where('id', '=', id).executeTakeFirstOrThrow()

  async function follow(code: string, portal = '/tell') {
    const answer = await nobody.postJson(`${portal}/follow`, {code})
    t.is(answer.status, 200, answer.text)
    return {...answer.json(), visitor: visitorOf(answer)}
  }

  async function send(fields: object = {}) {
    const answer = await nobody.postJson('/tell', {...anonymousPetitionInput, ...fields})
    t.is(answer.status, 200, answer.text)
    const {id} = await deps.db.selectFrom('matter').select('id').orderBy('id', 'desc').executeTakeFirstOrThrow()
    return {...answer.json(), id, address: `/damrongtham/matters/${id}`, visitor: visitorOf(answer)}
  }

  const usualFields = async (id: string) => ({version: (await rowOf(id)).version, onDay: deps.clock.today()})

  /** Posts one of a matter's forms, with the matter's current version and today's date. */
  const post = async ({id}: {id: string}, form: string, fields: object = {}, who: Client = officer) =>
    who.postJson(`/damrongtham/matters/${id}/${form}`, {...(await usualFields(id)), ...fields})

  /** Posts the same form as `post`, as a step that must succeed. */
  async function take(...[{id}, form, fields, who = officer]: Parameters<typeof post>): Promise<void> {
    await submitSetUpForm(who, `/damrongtham/matters/${id}/${form}`, {...(await usualFields(id)), ...fields})
    t.pass()
  }
  return {rowOf, follow, send, post, take}
}

export async function setUpCentreWithPortal(t: ExecutionContext) {
  const office = await setUpDamrongthamCentre(t)
  return {...office, ...(await setUpPetitionPortals(t, office))}
}
