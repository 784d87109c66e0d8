import type {ExecutionContext} from 'ava'
import {officialsByIds} from '#modules/personnel/order/order.store.ts'
import {runJobs} from '#services/jobs'
import {serve, testDeps} from '../../app.ts'
import {createTestPerson} from '../../people.ts'
import {type Fields, insertOfficialFromForm, prefilledValues} from './official-form.ts'
import {seedTestUnits} from './units.ts'

export const recordedOrderInput = {
  kind: 'salary',
  subject: 'เลื่อนเงินเดือน',
  effectiveOn: '10/1/2570',
  issuer: 'กรมบัญชีกลาง',
  number: '77',
  numberYear: '2570',
  orderedOn: '5/1/2570',
  signedByName: 'นายลงนาม ด้วยปากกา',
  signedByPost: 'อธิบดีกรมบัญชีกลาง',
}

/**
 * Sets up a province with a head of HR and one treasury official, and functions that record orders through the pages.
 */
export async function setUpPersonnelOrderOffice(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {named} = await seedTestUnits(deps)
  const province = named('จังหวัดมุกดาหาร').id
  const treasury = named('สำนักงานคลังจังหวัดมุกดาหาร').id
  const served = await serve(t, deps)
  const as = async (who: Parameters<typeof createTestPerson>[1]) =>
    served.as((await createTestPerson(deps, {unitId: province, ...who})).cookie)
  const hr = await as({roles: ['hr-head']})
  const official = await insertOfficialFromForm(deps, 1, treasury)
  const page = async (path: string) => (await hr.getJson(path)).json()
  const record = (more: Fields = {}) => hr.post('/personnel/orders/recorded', {...recordedOrderInput, ...more})
  /** Opens a form and submits its prefilled values, overridden by `typed`. */
  async function send(path: string, typed: Fields) {
    const {action, form} = await page(path)
    return hr.post(action, {...prefilledValues(form), ...typed})
  }
  async function draft(more: Fields, line: Fields = {}) {
    const at = (await record(more)).location?.split('?')[0] ?? ''
    t.is((await hr.post(`${at}/lines`, {officialId: official.id, unusualConfirmed: 'yes', ...line})).status, 303)
    return at
  }
  async function enforce(at: string) {
    const {status} = await hr.post(`${at}/enforcement`, {version: '1'})
    await runJobs(deps)
    return status
  }
  async function inForce(more: Fields, line: Fields = {}) {
    const at = await draft(more, line)
    t.is(await enforce(at), 303)
    return at
  }
  const file = async (id = official.id) => (await officialsByIds(deps.db, [id])).get(id)
  return {deps, named, province, treasury, as, hr, official, page, send, record, draft, enforce, inForce, file}
}
