import test from 'ava'
import {transact} from '#core'
import {createPosition} from '#modules/personnel/position/position.actions.ts'
import {consoleCaller} from '../../../../support/console.ts'
import {setUpPersonnelOrderOffice} from '../../../../support/modules/personnel/hr-desk.ts'
import {postOfficialCorrection} from '../../../../support/modules/personnel/official-form.ts'
import {positionInput} from '../../../../support/modules/personnel/positions.ts'
import {fetchPrintedDocumentText} from '../../../../support/services/wording.ts'

test('a draft order follows the position and the name from which it was filled, until it is submitted', async (t) => {
  const {deps, hr, treasury, official, send, as} = await setUpPersonnelOrderOffice(t)
  await as({roles: ['governor']})
  const position = await transact(deps, await consoleCaller(deps), (tx) =>
    createPosition(tx, {...positionInput(treasury, {number: '1124', title: 'นิติกร'}), since: null}),
  )
  const heading = {kind: 'relocate', subject: 'ย้าย นายสมชาย ใจดี', effectiveOn: '1/2/2570'}
  const order = (await hr.post('/personnel/orders', heading)).location?.split('?')[0] ?? ''
  await hr.post(`${order}/lines`, {officialId: official.id, toPositionNumber: '1124', unusualConfirmed: 'yes'})
  const retitle = async (title: string) =>
    t.is(
      (await send(`/personnel/positions/${position}/change`, {title, manner: 'correction', reason: 'พิมพ์ผิด'})).status,
      303,
    )
  await retitle('นักวิชาการคลัง')
  t.is((await postOfficialCorrection(hr, official.id, {surname: 'ใจงาม'})).status, 303)
  const text = await fetchPrintedDocumentText(hr, `${order}/print`)
  t.regex(text, /ย้าย นายสมชาย ใจงาม.*นักวิชาการคลัง/s)
  t.notRegex(text, /นิติกร|ใจดี/)
  t.is((await hr.post(`${order}/proposal`, {route: 'governor'})).status, 303)
  await retitle('นักจัดการงานทั่วไป')
  t.regex(await fetchPrintedDocumentText(hr, `${order}/print`), /นักวิชาการคลัง/)
})

test('a draft order prints the former position that the file has now', async (t) => {
  const {hr, official} = await setUpPersonnelOrderOffice(t)
  const heading = {kind: 'resign', subject: 'ลาออก', effectiveOn: '1/3/2570', official: official.id}
  const order = (await hr.post('/personnel/orders', heading)).location?.split('?')[0] ?? ''
  const typed = {positionTitle: 'นักวิชาการพัสดุ', postingManner: 'correction'}
  t.is((await postOfficialCorrection(hr, official.id, typed)).status, 303)
  t.regex(await fetchPrintedDocumentText(hr, `${order}/print`), /นักวิชาการพัสดุ/)
})
