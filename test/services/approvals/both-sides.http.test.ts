import test from 'ava'
import {paperOffice, read, sign} from '../../support/services/paper-office.ts'

test('what two sides sign is in force when the second has signed', async (t) => {
  const office = await paperOffice(t)
  const head = await office.staff('head-of-office', 'หัวหน้าสำนักงาน', {unitId: office.home})
  const paper = await office.proposed({route: 'sides'})
  const page = await read(head, paper)
  t.is(page.sign.go, 'ลงนาม')
  t.is((await sign(office, head, paper, {outcome: 'agree'})).status, 422, 'a signature is no opinion')
  t.is((await sign(office, head, paper, {outcome: 'sign'})).status, 303)
  t.is(office.bought.ended.length, 0)
  t.is((await sign(office, office.governor, paper, {outcome: 'sign'})).status, 303)
  t.like(office.bought.ended, [{state: 'approved', office: 'governor'}])
})

test('who wrote it down signs for his own side, and never for both', async (t) => {
  const office = await paperOffice(t)
  const head = await office.staff('head-of-office', 'หัวหน้าสำนักงาน', {unitId: office.home})
  await office.mandate(head, {kind: 'acting-for'})
  const paper = await office.proposed({by: head, route: 'sides'})
  t.is((await sign(office, head, paper, {outcome: 'sign'})).status, 303)
  t.is((await sign(office, head, paper, {outcome: 'sign'})).status, 403)
  const another = await office.proposed({route: 'sides'})
  t.is((await sign(office, head, another, {outcome: 'sign'})).status, 303)
  const twice = await sign(office, head, another, {outcome: 'sign'})
  t.is(twice.status, 403)
  t.regex(twice.text, /ลงนามแทนทั้งสองฝ่ายไม่ได้/)
  t.is((await sign(office, office.governor, another, {outcome: 'sign'})).status, 303)
})

test('a side that does not sign says why, and nothing comes of it', async (t) => {
  const office = await paperOffice(t)
  const head = await office.staff('head-of-office', 'หัวหน้าสำนักงาน', {unitId: office.home})
  const paper = await office.proposed({route: 'sides'})
  t.is((await sign(office, head, paper, {outcome: 'decline'})).status, 422)
  t.is((await sign(office, head, paper, {outcome: 'decline', words: 'เป้าหมายสูงเกินไป'})).status, 303)
  t.like(office.bought.ended, [{state: 'rejected', words: 'เป้าหมายสูงเกินไป'}])
})

test('a side of which nobody is known is not passed over', async (t) => {
  const office = await paperOffice(t)
  const paper = await office.proposed({route: 'sides'})
  t.is((await sign(office, office.governor, paper, {outcome: 'sign'})).status, 403)
})
