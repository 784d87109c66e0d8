import test from 'ava'
import type {InquiryMember} from '#modules/integrity/docket/details.ts'
import type {DocketStep} from '#modules/integrity/docket/dossier.ts'
import {isChairRankedBelowAccused} from '#modules/integrity/inquiry/composition.ts'
import {calculateInquiryQuorum} from '#modules/integrity/inquiry/meeting.ts'
import {listInquiryMembers, listSuspendedMembers} from '#modules/integrity/inquiry/members.ts'
import {addDays} from '#thai'

test('an inquiry’s quorum is half of its members, and at least three for meetings that decide the charge or the final opinion', (t) => {
  const wrong = []
  for (const purpose of ['first', 'questioning', 'charge', 'opinion'] as const)
    for (let members = 3; members <= 32; members++)
      for (let present = 0; present <= members; present++) {
        const holds = present * 2 >= members && (present >= 3 || purpose === 'first' || purpose === 'questioning')
        if (holds !== present >= calculateInquiryQuorum(purpose, members, 3)) wrong.push({purpose, members, present})
      }
  t.deepEqual(wrong, [])
})

test('the ranks of an inquiry’s chair and the accused are compared only if both have the same position type', (t) => {
  const post = (name: string) => ({positionType: name.split(' ')[0] ?? null, positionLevel: name.split(' ')[1] ?? null})
  const chairs = ['วิชาการ ปฏิบัติการ', 'วิชาการ ชำนาญการ', 'วิชาการ เชี่ยวชาญ', 'ทั่วไป อาวุโส', 'วิชาการ']
  t.deepEqual(
    chairs.map((chair) => isChairRankedBelowAccused(post(chair), post('วิชาการ ชำนาญการ'))),
    [true, false, false, null, null],
  )
})

test('the active and suspended members on every date match a day-by-day simulation', (t) => {
  let state = 7
  const dice = (sides: number) => {
    state = (state * 48_271) % 2_147_483_647
    return state % sides
  }
  const wrong = []
  for (let run = 0; run < 60; run++) {
    const steps: DocketStep[] = []
    let day = '2027-02-01'
    let seats = ['a', 'b', 'c', 'd', 'e']
    let open: {id: string; key: string; waited: number}[] = []
    const write = (kind: string, details: object) =>
      String(steps.push({id: String(steps.length + 1), kind, onDay: day, accusedId: null, details} as DocketStep))
    const named = () => ({members: seats.map((key) => ({key}) as InquiryMember)})
    write('inquiry-ordered', named())
    for (let count = 0; count < 60; count++) {
      day = addDays(day, 1)
      for (const each of open) each.waited += 1
      seats = seats.filter((key) => !open.some((each) => each.key === key && each.waited === 16))
      open = open.filter(({key}) => seats.includes(key))
      const key = seats[dice(5)]
      const what = dice(24)
      const [first] = open
      if (key && what < 4)
        open.push({id: write('objection', {memberKey: key, decideBy: addDays(day, 15)}), key, waited: 0})
      if (first && (what === 4 || what === 5)) {
        write('objection-decided', {objectionStepId: open.shift()?.id, upheld: what === 4})
        if (what === 4) seats = seats.filter((each) => each !== first.key)
      }
      if (key && (what === 6 || what === 7)) seats = seats.filter((each) => each !== key)
      if (key && what === 6) write('member-out', {memberKey: key})
      if (what === 7) {
        seats.push(`new ${count}`)
        write('members-changed', named())
      }
      const found = [listInquiryMembers, listSuspendedMembers].map((of) =>
        of({steps, proposed: []}, day).map((member) => member.key),
      )
      const kept = [seats, seats.filter((each) => open.some((objection) => objection.key === each))]
      if (JSON.stringify(found) !== JSON.stringify(kept)) wrong.push({run, day, found, kept})
    }
  }
  t.deepEqual(wrong.slice(0, 1), [])
})
