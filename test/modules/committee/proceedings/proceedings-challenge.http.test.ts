import test from 'ava'
import {setUpMeetingWithManualClock} from '../../../support/modules/committee/meeting-room.ts'
import {agendaItemInput} from '../../../support/modules/committee/meetings.ts'
import {
  absentFromItemInput,
  createProceedingsFormActions,
  extractIdFromPathEnd,
  proceedingsRowInput,
  readProceedingsDefaults,
  setUpUnrecordedPastMeeting,
} from '../../../support/modules/committee/proceedings.ts'

const ballot = (item: string | undefined, member: {id: string} | undefined, votes: string, index = 0) => ({
  [`challenged-${extractIdFromPathEnd(item ?? '')}-${index}`]: member?.id ?? '',
  [`challengeGround-${extractIdFromPathEnd(item ?? '')}-${index}`]: member ? 'kin' : '',
  [`keepVotesFor-${extractIdFromPathEnd(item ?? '')}-${index}`]: votes,
})

test('a secret ballot that let a member stay despite a challenge to their impartiality can be recorded, corrected and removed after the meeting', async (t) => {
  const {deps, members, items, plain, record, minutes} = await setUpUnrecordedPastMeeting(t)
  const printed = async () => (await minutes()).parts[3].items[0].paragraphs.join()
  const counted = () =>
    deps.db.selectFrom('resolution').select(['present', 'challengedPresent', 'keepVotesFor', 'unchallenged']).execute()
  await record({
    ...plain,
    ...proceedingsRowInput(items[0], {outcome: 'resolved'}),
    ...ballot(items[0], members[2], '4'),
  })
  t.regex(await printed(), /มาลี.*ถูกคัดค้าน แต่ที่ประชุมให้ร่วมพิจารณา.*ให้อยู่ต่อ 4 เสียง จากกรรมการที่ไม่ถูกคัดค้าน 5 คน/)
  t.deepEqual(await counted(), [{present: 6, challengedPresent: 1, keepVotesFor: 4, unchallenged: 5}])
  t.is((await members[2]?.client.get(items[0] ?? ''))?.status, 200)
  await record({...ballot(items[0], members[2], '5'), ...ballot(items[0], members[3], '5', 1)})
  t.deepEqual(await counted(), [{present: 6, challengedPresent: 2, keepVotesFor: 5, unchallenged: 5}])
  await record({...ballot(items[0], undefined, ''), ...ballot(items[0], undefined, '', 1)})
  t.notRegex(await printed(), /คัดค้าน/)
  t.deepEqual(await counted(), [{present: 6, challengedPresent: 0, keepVotesFor: null, unchallenged: null}])
})

test('a ballot on keeping a member whose impartiality was challenged is rejected if it is incomplete, has impossible counts or did not pass', async (t) => {
  const office = await setUpUnrecordedPastMeeting(t, [agendaItemInput(), agendaItemInput({parties: 'มานะ อดทน'})])
  const {members, items, plain, submit, record} = office
  for (const [typed, error] of [
    [ballot(items[0], members[2], ''), /#f-keepVotesFor/],
    [ballot(items[0], undefined, '4'), /#f-challenged/],
    [ballot(items[0], members[2], '6'), /4\.1 .*มากกว่าจำนวนกรรมการที่อยู่ในห้องประชุม ซึ่งมี 5/],
    [ballot(items[0], members[2], '3'), /ไม่ถึงสองในสาม/],
    [
      {...ballot(items[0], members[2], '4'), ...absentFromItemInput(items[0], members[2], 'out')},
      /เลือกกรรมการที่ร่วมพิจารณา/,
    ],
    [
      {...ballot(items[1], members[5], '5'), ...absentFromItemInput(items[1], members[5], '')},
      /นายมานะ \S+ ร่วมพิจารณาไม่ได้ เนื่องจากเป็นผู้เกี่ยวข้องโดยตรง/,
    ],
  ] as const) {
    const answer = await submit({...plain, ...typed})
    t.is(answer.status, 422)
    t.regex(answer.text, error)
  }
  await record({...plain, ...ballot(items[0], members[2], '4')})
})

test('a ballot recorded live appears in the proceedings form, and survives a submission that omits its fields', async (t) => {
  const office = await setUpMeetingWithManualClock(t)
  const {deps, secretary, meeting, members, items, at, post, end} = office
  await post(`${meeting}/opening`)
  await post(`${items[0]}/recusals`, {memberId: members[2]?.id, way: 'challenged', ground: 'kin', keepVotesFor: '4'})
  await post(`${items[0]}/closing`, {as: 'noted'})
  at('11:00')
  await end()
  const stored = () => deps.db.selectFrom('recusal').selectAll().execute()
  const before = await stored()
  const shown = await readProceedingsDefaults(secretary, meeting)
  t.like(shown, ballot(items[0], members[2], '4'))
  await createProceedingsFormActions(t, office).record({reason: 'ตรวจทาน'})
  t.deepEqual(await stored(), before)
})
