// Every kind of step is taken, a signed one from paper; then it is corrected through its own form, and withdrawn.

import test from 'ava'
import type {StepName} from '#modules/integrity/docket/details.ts'
import {kindOf, kinds} from '#modules/integrity/kinds.ts'
import {correct, prefilled, reason} from '../../support/integrity/docket-corrections.ts'
import {charge, inquiryOffice, report} from '../../support/integrity/inquiries.ts'
import {quick} from '../../support/marks.ts'
import {scan, signer} from '../../support/moving-in/case.ts'
import {act, cut, reduction, ruling, suspension} from '../../support/services/decided.ts'

const otherWay: Partial<Record<StepName, string>> = {
  'taken-over': 'Its days are corrected with the receipt of the docket.',
  'committee-answered': 'Nobody types it; it follows when the secretary corrects the resolution.',
  joined: 'It is withdrawn, and the docket joined to the right one.',
  revoked: 'What a signed paper has revoked is issued or recorded again.',
}

/** `*` chooses every option, and `?` the first. */
type Story = [StepName, Record<string, string>?][]

const takenUp: Story = [['screened', {marks: '*', end: 'ours'}]]
const committee = {chair: 'ประธาน เที่ยงธรรม', members: 'นิติ รู้กฎ', secretary: 'เลขา จดครบ'}
const present = {place: 'ห้อง 3', present: '*'}
const confessed: Story = [
  ...takenUp,
  ['grounds-decided', {grounds: 'minor', corruption: ''}],
  ['manifest', {ground: '?', proof: 'หนังสือ'}],
]

const stories: Record<string, Story> = {
  inquiry: [
    ['note'],
    ['told'],
    ['added'],
    ['post-stated', {source: 'ก.พ. 7', post: 'นักวิชาการคลัง'}],
    ...takenUp,
    ['fact-finding-ordered', committee],
    ['evidence', {item: 'บัญชี', from: 'ธนาคาร', form: 'electronic'}],
    ['fact-finding-reported', {reasons: 'ตรงกัน', grounds: 'yes'}],
    ['grounds-decided', {grounds: 'serious'}],
    ['inquiry-ordered', committee],
    ['amended', {step: '?', was: 'เก้า', reads: 'หก'}],
    ['nacc-told'],
    ['chair-informed'],
    ['member-out', {member: '?', why: 'other'}],
    ['members-changed', {chair: 'สำรอง มาแทน'}],
    ['order-served', {way: 'post'}],
    ['objection', {member: '?', ground: 'quarrel'}],
    ['objection-answered'],
    ['objection-decided', {outcome: 'refused'}],
    ['meeting', present],
    ['statement', {...present, of: 'witness', name: 'นางพยาน เห็นจริง'}],
    ['extended', {days: '30'}],
    ['delay-reported'],
    ['meeting', present],
    ['charged', charge],
    ['charge-served', {way: 'hand'}],
    ['heard', {answer: 'denies'}],
    ['meeting', present],
    ['inquiry-reported', {...report, guilt1: 'serious', section1: charge.section, penalty1: 'ไล่ออก'}],
    ['inquiry-resumed'],
  ],
  dismissal: [
    ['finding-received', {finder: 'nacc', offence: 'corruption'}],
    ['review-asked'],
    ['review-answered', {answer: 'stands'}],
    ['suspended', suspension],
    ['suspension-reviewed', {need: 'no-more'}],
    ['brought-back'],
    ['sent-to-committee', {decidedOutside: 'yes'}],
    ['resolved', {guilt: 'serious', penalty: 'ไล่ออก'}],
    ['penalty-ordered', act],
    ['penalty-served', {way: 'hand'}],
    ['appealed'],
    ['appeal-extended'],
    ['appeal-decided', {...ruling, outcome: 'quashed-procedure'}],
    ['penalty-cancelled'],
    ['anew', {as: 'serious'}],
  ],
  'changed penalty': [
    ...confessed,
    ['penalty-ordered', {...reduction, inRegister: 'unreduced'}],
    ['payer-told', {to: 'คลัง'}],
    ['reported-up'],
    ['superior-answered', {answer: 'penalty', penalty: 'ตัดเงินเดือน'}],
    ['penalty-ordered', cut],
  ],
  remission: [...confessed, ['discharged', {way: 'warning'}], ['reported-up'], ['closed']],
  move: [
    ...takenUp,
    ['accused-moved', {administration: 'central'}],
    ['sent-on'],
    ['hand-over-received', {receipt: '7'}],
  ],
  death: [['accused-left', {how: 'retired'}], ['accused-died']],
  'grievance decided': [['grievance-decided', {outcome: 'dismissed'}]],
  'grievance sent': [['grievance-sent', {to: 'ปลัดกระทรวง'}]],
}

quick(test)('every kind of step stands in a story, or in the list of those with another way back', (t) => {
  const covered = new Set([
    ...Object.values(stories)
      .flat()
      .map(([kind]) => kind),
    ...Object.keys(otherWay),
  ])
  t.deepEqual([...covered].sort(), kinds.map(({kind}) => kind).sort())
})

/** The dismissal is the module's main workflow. */
const declarationFor = (story: string) => (story === 'dismissal' ? quick(test) : test)

for (const [name, story] of Object.entries(stories))
  declarationFor(name)(
    `each step of the story '${name}' is corrected and withdrawn, also under later ones`,
    async (t) => {
      const {docket, officer, colleague, deps, accused, chair} = await inquiryOffice(t)
      await colleague('สำรอง มาแทน')
      const isGrievance = name.startsWith('grievance')
      const {address, page, put} = await (isGrievance ? docket({kind: 'grievance'}, []) : docket())
      if (isGrievance) await put('grievance-filed', {causeKnownOn: '2026-09-20'}, '2026-10-01')
      const stored = () =>
        deps.db
          .selectFrom('docketStep')
          .select(['id', 'kind', 'onDay', 'letter', 'words', 'details', 'said', 'paper'])
          .where('state', '=', 'done')
          .where('kind', '<>', 'grievance-filed')
          .orderBy('place')
          .execute()
      const standing = async () => ({
        state: (await page()).state,
        accused: (await page()).accused,
        file: await deps.db
          .selectFrom('official')
          .select(['status', 'salary', 'positionNumber'])
          .where('id', '=', accused.officialId)
          .execute(),
        numbers: await deps.db.selectFrom('registerOutside').select('number').execute(),
        notes: await deps.db.selectFrom('officialEntry').select('id').where('supersededAt', 'is', null).execute(),
        chair: (await chair.get(address)).status,
      })
      const atFirst = await standing()
      async function sendAgain({id, kind}: {id: string; kind: string}) {
        const answer = await correct(officer, `${address}/steps/${id}/correction`)
        t.is(answer.status, 200, `${kind}: ${answer.text.slice(0, 400)}`)
      }

      for (const [at, [kind, own = {}]] of story.entries()) {
        const path = `${address}/steps/new/${kind}?paper=1`
        const {fields} = (await officer.getJson(path)).json().form
        const choices = (field: string) =>
          fields[field].options.map(({value}: {value: string}) => value).filter(Boolean)
        const answers = Object.entries(own).map(([field, value]) => [
          field,
          value === '*' ? choices(field) : value === '?' ? choices(field)[0] : value,
        ])
        const shared = {
          onDay: `${Math.ceil((at + 1) / 2)}/11/2569`,
          letter: `${at + 1}/2569`,
          words: 'ตามเอกสาร',
          signer,
        }
        const file = {...scan, field: kindOf(kind)?.signed ? 'scans' : 'files'}
        const answer = await officer.upload(
          path,
          {...(await prefilled(officer, path)), ...shared, ...Object.fromEntries(answers)},
          file,
        )
        t.is(answer.status, 303, kind)
        // an order that changed the personnel file is corrected only while no later order rests on it
        for (const step of (await stored()).slice(-1)) if (step.details.includes('"effect"')) await sendAgain(step)
      }

      const before = await stored()
      const correctable = before.filter(({details}) => !details.includes('"effect"'))
      for (const step of correctable) await sendAgain(step)
      t.deepEqual(await stored(), before)

      for (let [first] = before; first; [first] = await stored()) {
        const answer = await officer.postJson(`${address}/steps/${first.id}/withdrawal`, {reason})
        t.is(answer.status, 200, `${first.kind}: ${answer.text.slice(0, 400)}`)
      }
      t.deepEqual(await standing(), atFirst)
    },
  )
