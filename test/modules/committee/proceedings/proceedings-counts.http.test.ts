import test from 'ava'
import {
  absentFromItemInput,
  extractIdFromPathEnd,
  proceedingsRowInput,
  readProceedingsDefaults,
  setUpUnrecordedPastMeeting,
} from '../../../support/modules/committee/proceedings.ts'

test('a member misses the items discussed before the first and after the last item attended', async (t) => {
  const {secretary, meeting, members, items, plain, record, submit, read} = await setUpUnrecordedPastMeeting(t)
  const [first = '', second = '', third = ''] = items.map(extractIdFromPathEnd)
  const [late, early] = [members[4], members[5]]
  const errorsOf = async (fields: Record<string, string>) =>
    (await submit({...plain, ...proceedingsRowInput(late?.id, fields)})).text
  t.regex(await errorsOf({firstItem: second}), /โปรดระบุเวลาด้วย/)
  t.regex(await errorsOf({arrived: '10.00', firstItem: third, left: '11.00', lastItem: first}), /ต้องไม่อยู่ก่อนเรื่องแรก/)
  await record({
    ...plain,
    confirmed: 'none',
    ...proceedingsRowInput(first, {order: '9'}),
    ...proceedingsRowInput(late?.id, {arrived: '10.05', firstItem: third}),
    ...proceedingsRowInput(early?.id, {left: '11.00', lastItem: third}),
  })
  const absences = Object.entries(await readProceedingsDefaults(secretary, meeting)).filter(([, it]) => it === 'out')
  t.deepEqual(Object.fromEntries(absences), {
    ...absentFromItemInput(second, late, 'out'),
    ...absentFromItemInput(first, early, 'out'),
  })
  const page = await read(`${meeting}/proceedings`)
  t.is(page.members[4].firstItem, null, 'recorded absences are corrected at their items')
  t.true(page.items[0].isUnfolded)
})

test('an item is unfolded only if something rare is recorded for it', async (t) => {
  const {meeting, items, plain, record, read} = await setUpUnrecordedPastMeeting(t)
  await record({...plain, ...proceedingsRowInput(items[2], {outcome: 'deferred'})})
  t.like(await read(`${meeting}/proceedings`), {items: [{isUnfolded: false}, {isUnfolded: false}, {isUnfolded: true}]})
})

test('the votes and abstentions of a show of hands must add up to the members who took part', async (t) => {
  const {secretary, meeting, items, plain, record, submit} = await setUpUnrecordedPastMeeting(t)
  const vote = (abstained: string) => ({
    ...plain,
    ...proceedingsRowInput(items[0], {outcome: 'voted', for: '3', against: '1', abstained}),
  })
  for (const wrong of ['0', '3']) t.regex((await submit(vote(wrong))).text, /แต่มีกรรมการร่วมพิจารณา 6 คน/)
  for (const right of ['2', '']) {
    await record(vote(right))
    t.like(await readProceedingsDefaults(secretary, meeting), proceedingsRowInput(items[0], {abstained: '2'}))
  }
})
