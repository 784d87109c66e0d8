import test from 'ava'
import * as fc from 'fast-check'
import {type Tx, transact} from '#core'
import {fixedDateClock, newId, Refusal} from '#lib'
import {
  addReviewNote,
  answerReviewNote,
  clearReviewNote,
  reviewWorkingPaper,
  signWorkingPaper,
} from '#modules/audit/fieldwork/paper/paper-sign-off.actions.ts'
import {drawWorkingPaperSample} from '#modules/audit/fieldwork/paper/sample.actions.ts'
import {createWorkingPaper, editWorkingPaper} from '#modules/audit/fieldwork/paper/working-paper.actions.ts'
import {workingPaperSelfReviewChecklist} from '#modules/audit/fieldwork/paper/working-paper.ts'
import {
  createExternalPeer,
  setUpWorkingPaperOffice,
  workingPaperInput,
} from '../../../../support/modules/audit/working-papers.ts'
import {getPropertyTestRunCount} from '../../../../support/property-runs.ts'

const days = ['2027-01-15', '2027-01-17', '2027-01-18', '2027-01-25']
const verbs = ['edit', 'sample', 'sign', 'review', 'note', 'answer', 'clear', 'leave', 'return'] as const

/**
 * These duplicates are added to `verbs`, so that random sequences sign and review more often. Likewise, `who` below
 * lists auditor 0 twice, to favour the auditor who created the working paper.
 */
const often = ['sign', 'sign', 'review', 'review', 'review', 'review'] as const

type Step = {who: number; verb: (typeof verbs)[number]; day: string}

const steps: fc.Arbitrary<Step[]> = fc.array(
  fc.record({
    who: fc.constantFrom(0, 0, 1, 2),
    verb: fc.constantFrom(...verbs, ...often),
    day: fc.constantFrom(...days),
  }),
  {minLength: 8, maxLength: 24, size: 'max'},
)

/**
 * Builds a fixed example in which the first auditor signs and `who` reviews ten days later. These examples ensure that
 * every review method occurs at least once.
 */
const signedThen = (absent: number[], who: number): [number[], Step[]] => [
  absent,
  [
    {who: 0, verb: 'sign', day: '2027-01-15'},
    {who, verb: 'review', day: '2027-01-25'},
  ],
]

test('no sequence of allowed actions lets a co-author review a working paper, except by a disclosed self-check', async (t) => {
  const {deps, chief, auditor, engagementId} = await setUpWorkingPaperOffice(t)
  const outsider = await createExternalPeer(deps, engagementId, chief.client)
  const people = [auditor, chief, outsider]
  const seen = new Set<string>()
  const leave = (id: string, left: boolean) =>
    deps.db
      .updateTable('account')
      .set({closedAt: left ? '2027-01-01T00:00:00.000Z' : null})
      .where('id', '=', id)
      .execute()
  let number = 0
  await fc.assert(
    fc.property(fc.subarray([1, 2]), steps, async (absent, sequence) => {
      await deps.db.updateTable('account').set({closedAt: null}).execute()
      const away = new Set<number>(absent)
      for (const who of away) await leave(people[who]?.accountId ?? '', true)
      number += 1
      const id = await transact(deps, auditor.caller, (tx) =>
        createWorkingPaper(tx, engagementId, {
          ...workingPaperInput,
          procedureId: null,
          reference: `A-${number}`,
          version: 0,
        }),
      )
      const hands = new Set([auditor.accountId])
      for (const {who, verb, day} of sequence) {
        const person = people[who] ?? auditor
        if (verb === 'leave' || verb === 'return') {
          await leave(person.accountId, verb === 'leave')
          if (verb === 'leave') away.add(who)
          else away.delete(who)
          continue
        }
        if (away.has(who)) continue
        const paper = await deps.db
          .selectFrom('workingPaper')
          .selectAll()
          .where('id', '=', id)
          .executeTakeFirstOrThrow()
        const note = await deps.db.selectFrom('reviewNote').selectAll().where('paperId', '=', id).executeTakeFirst()
        const {version} = paper
        const acts: Record<Exclude<(typeof verbs)[number], 'leave' | 'return'>, (tx: Tx) => Promise<void>> = {
          edit: (tx) =>
            editWorkingPaper(tx, engagementId, id, {
              ...workingPaperInput,
              procedureId: null,
              reference: paper.reference,
              result: newId(),
              version,
            }),
          sample: (tx) =>
            drawWorkingPaperSample(tx, engagementId, id, {
              ...{
                population: 'numbers',
                source: null,
                lines: null,
                count: 9,
                size: 3,
                method: 'random',
                seed: '1',
                version,
              },
            }),
          sign: (tx) => signWorkingPaper(tx, engagementId, id, {version}),
          review: (tx) =>
            reviewWorkingPaper(tx, engagementId, id, {version, note: null, checklist: workingPaperSelfReviewChecklist}),
          note: (tx) => addReviewNote(tx, engagementId, id, {note: 'ถาม'}),
          answer: (tx) =>
            answerReviewNote(tx, engagementId, id, note?.id ?? '', {answer: 'ตอบ', version: note?.version ?? 0}),
          clear: (tx) => clearReviewNote(tx, engagementId, id, note?.id ?? '', {version: note?.version ?? 0}),
        }
        const done = await transact({...deps, clock: fixedDateClock(day)}, person.caller, acts[verb]).then(
          () => true,
          (error: unknown) => {
            if (error instanceof Refusal) return false
            throw error
          },
        )
        if (done && (verb === 'edit' || verb === 'sample')) hands.add(person.accountId)
        if (!done || verb !== 'review') continue
        const signatures = await deps.db
          .selectFrom('signOff')
          .selectAll()
          .where('subjectId', '=', id)
          .orderBy('id')
          .execute()
        const last = signatures.at(-1)
        seen.add(last?.way ?? '')
        if (last?.way === 'second-look') {
          t.deepEqual(JSON.parse(last.checklist ?? '[]'), [...workingPaperSelfReviewChecklist])
          const open = await deps.db.selectFrom('account').select('id').where('closedAt', 'is', null).execute()
          for (const each of [auditor, chief])
            if (open.some((account) => account.id === each.accountId))
              t.true(hands.has(each.accountId), 'nobody else could')
        } else t.false(hands.has(person.accountId), `${last?.way} by who had a hand in it`)
      }
    }),
    {numRuns: getPropertyTestRunCount(150), examples: [signedThen([], 1), signedThen([1], 2), signedThen([1, 2], 0)]},
  )
  t.deepEqual([...seen].sort(), ['colleague', 'peer', 'second-look'], 'every way was gone')
})
