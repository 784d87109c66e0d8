import test from 'ava'
import {readApprovalPage, setUpApprovalOffice, signRequestOnScreen} from '../../support/services/paper-office.ts'

test('a two-party document is approved when the second party signs', async (t) => {
  const office = await setUpApprovalOffice(t)
  const head = await office.staff('head-of-office', 'หัวหน้าสำนักงาน', {unitId: office.home})
  const paper = await office.proposed({route: 'sides'})
  const page = await readApprovalPage(head, paper)
  t.is(page.sign.go, 'ลงนาม')
  t.is((await signRequestOnScreen(office, head, paper, {outcome: 'agree'})).status, 422, 'a signature is no opinion')
  t.is((await signRequestOnScreen(office, head, paper, {outcome: 'sign'})).status, 303)
  t.is(office.bought.ended.length, 0)
  t.is((await signRequestOnScreen(office, office.governor, paper, {outcome: 'sign'})).status, 303)
  t.like(office.bought.ended, [{state: 'approved', office: 'governor'}])
})

test('the submitter may sign for their own party, but no one may sign for both parties', async (t) => {
  const office = await setUpApprovalOffice(t)
  const head = await office.staff('head-of-office', 'หัวหน้าสำนักงาน', {unitId: office.home})
  await office.mandate(head, {kind: 'acting-for'})
  const paper = await office.proposed({by: head, route: 'sides'})
  t.is((await signRequestOnScreen(office, head, paper, {outcome: 'sign'})).status, 303)
  t.is((await signRequestOnScreen(office, head, paper, {outcome: 'sign'})).status, 403)
  const another = await office.proposed({route: 'sides'})
  t.is((await signRequestOnScreen(office, head, another, {outcome: 'sign'})).status, 303)
  const twice = await signRequestOnScreen(office, head, another, {outcome: 'sign'})
  t.is(twice.status, 403)
  t.regex(twice.text, /ลงนามแทนทั้งสองฝ่ายไม่ได้/)
  t.is((await signRequestOnScreen(office, office.governor, another, {outcome: 'sign'})).status, 303)
})

test('a party that declines to sign must give a reason, and the request is rejected', async (t) => {
  const office = await setUpApprovalOffice(t)
  const head = await office.staff('head-of-office', 'หัวหน้าสำนักงาน', {unitId: office.home})
  const paper = await office.proposed({route: 'sides'})
  t.is((await signRequestOnScreen(office, head, paper, {outcome: 'decline'})).status, 422)
  t.is((await signRequestOnScreen(office, head, paper, {outcome: 'decline', words: 'เป้าหมายสูงเกินไป'})).status, 303)
  t.like(office.bought.ended, [{state: 'rejected', words: 'เป้าหมายสูงเกินไป'}])
})

test('the second party cannot sign a two-party document before the first, even if the first party has no known signer', async (t) => {
  const office = await setUpApprovalOffice(t)
  const paper = await office.proposed({route: 'sides'})
  t.is((await signRequestOnScreen(office, office.governor, paper, {outcome: 'sign'})).status, 403)
})
