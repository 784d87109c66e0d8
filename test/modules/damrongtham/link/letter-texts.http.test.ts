import test, {type ExecutionContext} from 'ava'
import {wipeDataAttachedToRecords} from '#services/disposal'
import type {Client} from '../../../support/app.ts'
import {samplePetitioner} from '../../../support/modules/damrongtham/centre.ts'
import {submitAndConfirm} from '../../../support/modules/damrongtham/centre-corrections.ts'
import {setUpReferralOffice} from '../../../support/modules/damrongtham/links.ts'
import {openRenderedForm} from '../../../support/pages/long-form.ts'

const text = {title: 'สะพานขาด', what: 'สะพานบ้านโคกขาด\nเสียหาย 42,000 บาท'}
const corrected = 'สะพานบ้านโคกขาด\nเสียหาย 12,000 บาท'

async function office(t: ExecutionContext) {
  const centre = await setUpReferralOffice(t)
  const matter = await centre.sorted({...text, receivedOn: '2027-01-04'})
  const correct = (what: string) =>
    submitAndConfirm(t, centre.officer, `${matter.address}/correction`, {
      ...{title: text.title, what, receivedOn: '4/1/2570', channel: 'มาด้วยตนเอง', nature: 'complaint'},
    })
  const resubmit = async ({address}: {address: string}, typed: Record<string, string> = {}) =>
    (await openRenderedForm(centre.officer, `${address}/correct`)).submit(typed)
  return {...centre, matter, correct, resubmit}
}

const readField = async (who: Client, path: string, name: string) =>
  (await who.getJson(path)).json().form.list.find((each: {name: string}) => each.name === name)

test('an unsigned letter takes the corrected text of its matter, and is recalled from signature', async (t) => {
  const {matter, correct, resubmit} = await office(t)
  const link = await matter.proposed(text)
  await correct(corrected)
  t.like(await link.row(), {what: corrected, state: 'returned'})
  await resubmit(link)
  t.like(await link.row(), {what: corrected, state: 'proposed'})
})

test('an edited letter keeps its text, and is submitted again only after its difference is answered', async (t) => {
  const {matter, correct, resubmit, officer} = await office(t)
  const what = `${text.what}\nโปรดซ่อมโดยเร็ว`
  const link = await matter.proposed({...text, what})
  await correct(corrected)
  await resubmit(link)
  t.like(await link.row(), {what, state: 'returned'})
  const path = `${link.address}/correct`
  t.regex(String((await readField(officer, path, 'what')).proposal?.difference.notes), /12,000.*42,000/)
  t.is(await resubmit(link, {'difference:what': 'apply'}), 'saved')
  t.like(await link.row(), {what: `${corrected}\nโปรดซ่อมโดยเร็ว`, state: 'proposed'})
})

test('a corrected text that names the petitioner does not reach the letter', async (t) => {
  const {matter, correct, resubmit} = await office(t)
  const link = await matter.proposed(text)
  await correct(`${samplePetitioner.name} แจ้งว่าสะพานขาด`)
  t.regex(await resubmit(link), /^4/)
  t.like(await link.row(), {what: text.what, state: 'returned'})
})

test('a sent letter stays unchanged, only the centre is told of the difference, and the next letter has the new text', async (t) => {
  const {matter, correct, officer, contact} = await office(t)
  const link = await matter.sent(text)
  const path = `/changed-sources/damrongtham.letter/${link.id}`
  t.false((await officer.get('/')).text.includes(path))
  await correct(corrected)
  t.is((await link.row()).what, text.what)
  t.true((await officer.get('/')).text.includes(path))
  t.regex((await officer.get(path)).text, /12,000/)
  t.false((await contact.get('/')).text.includes(path))
  t.is((await contact.get(path)).status, 404)
  t.is((await readField(officer, `${matter.address}/links/new`, 'what')).value, corrected)
})

test('destroying a letter removes the hashes of its text', async (t) => {
  const {matter, deps, bySystem} = await office(t)
  const link = await matter.sent(text)
  const bases = () => deps.db.selectFrom('textBasis').select('id').execute()
  t.is((await bases()).length, 3)
  await bySystem((tx) => wipeDataAttachedToRecords(tx, {Link: [link.id]}))
  t.deepEqual(await bases(), [])
})
