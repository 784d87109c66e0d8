import test from 'ava'
import {runJobs, scheduleJob} from '#services/jobs'
import type {Client} from '../../support/app.ts'
import {postDocketCorrection} from '../../support/modules/integrity/docket-corrections.ts'
import {listInvalidFields, setUpComplaintCaseOffice} from '../../support/modules/integrity/dockets.ts'

test('a stored docket with a step before its receipt becomes a task for its case manager and assigned officer, and never for the accused', async (t) => {
  const {deps, docket, colleague, head, officer} = await setUpComplaintCaseOffice(t)
  const accusedHead = await colleague('สมยศ ถูกร้อง', ['hr-head'])
  const {id, address, put} = await docket({}, [accusedHead])
  await put('added', {}, '2026-10-05')
  await deps.db.updateTable('docket').set({receivedOn: '2026-10-09', desk: 'hr-head'}).where('id', '=', id).execute()
  await scheduleJob(deps.db, {kind: 'invariants.check-all'})
  await runJobs(deps)
  const hasTask = async (who: Client) => /ต้องไม่อยู่ก่อน/.test((await who.get('/')).text)
  const unassigned = await colleague('วิชัย งานอื่น', ['hr-officer'])
  t.deepEqual(await Promise.all([head, officer, accusedHead, unassigned].map(hasTask)), [true, true, false, false])

  const correct = (receivedOn: string) => postDocketCorrection(head, `${address}/correction`, {receivedOn})
  t.deepEqual(listInvalidFields(await correct('12/10/2569')), ['receivedOn'])
  t.is((await correct('7/10/2569')).status, 200)
  t.true(await hasTask(head))
  t.is((await correct('5/10/2569')).status, 200)
  t.false(await hasTask(head))
})

test('declaring the same gift again raises a question, but a colleague’s gift from the same giver does not', async (t) => {
  const {accused: official, officer} = await setUpComplaintCaseOffice(t)
  const gift = {
    what1: 'ผ้าไหม',
    value1: '500',
    giver: 'ร้านโขง',
    giverIs: 'other',
    receivedOn: '14/1/2570',
    occasion: 'ปีใหม่',
  }
  const declare = async (who: Client, confirmed = 'none') =>
    (await who.postJson('/integrity/gifts/new', {...gift, confirmed})).json().error
  t.is(await declare(official), undefined)
  t.is(await declare(officer), undefined)
  const error = await declare(official)
  t.regex(String(error?.questions), /ของขวัญชิ้นเดียวกัน/)
  t.is(await declare(official, error?.confirmed), undefined)
})
