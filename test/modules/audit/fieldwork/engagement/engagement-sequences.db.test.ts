import test from 'ava'
import * as fc from 'fast-check'
import {addDays} from '#thai'
import {listViolatedInvariants, type ProcedureAuthors} from '../../../../support/modules/audit/sequence/invariants.ts'
import {
  chooseOperationToAdvanceEngagement,
  chooseReworkOperation,
} from '../../../../support/modules/audit/sequence/next-operation.ts'
import {
  attemptAsUser,
  loadEngagementSnapshot,
  openEngagementAtAgency,
  randomSequenceTestUsers,
  sequenceStartDate,
  setAbsentUsers,
  setUpRandomSequenceOffice,
} from '../../../../support/modules/audit/sequence/office.ts'
import {
  operationNames,
  sequenceOperations,
  trackProcedureAuthors,
} from '../../../../support/modules/audit/sequence/operations.ts'
import {getPropertyTestRunCount} from '../../../../support/property-runs.ts'

const step = fc.record({
  kind: fc.constantFrom(
    'sensible',
    'sensible',
    'sensible',
    'sensible',
    'sensible',
    'sensible',
    'sensible',
    'unsettling',
    'unsettling',
    'blind',
  ),
  who: fc.constantFrom(...randomSequenceTestUsers),
  verb: fc.constantFrom(...operationNames),
  pick: fc.nat({max: 1000}),
  much: fc.nat({max: 1000}),
  days: fc.constantFrom(0, 0, 0, 0, 0, 1, 8),
})

const reviewMethodOf = {
  sensible: chooseOperationToAdvanceEngagement,
  unsettling: chooseReworkOperation,
  blind: () => null,
}

const absences = fc.constantFrom<('first' | 'second' | 'served')[][]>(
  [],
  [],
  ['second'],
  ['first'],
  ['first', 'second'],
)

test('no sequence of user actions leads to a self-review, a closed audit with an open finding, or a bypassed cooling-off period', async (t) => {
  const office = await setUpRandomSequenceOffice(t)
  const reached: string[] = []
  const steps = fc.array(step, {minLength: 90, maxLength: 140, size: 'max'})
  await fc.assert(
    fc.property(fc.constantFrom('treasury', 'land'), absences, steps, async (agency, absent, sequence) => {
      await setAbsentUsers(office, absent)
      const id = await openEngagementAtAgency(office, office[agency])
      const hands: ProcedureAuthors = new Map()
      const known = new Set<string>()
      const told: string[] = []
      let today = sequenceStartDate
      let scene = await loadEngagementSnapshot(office, id, today)
      for (const {kind, days, ...blind} of sequence) {
        today = addDays(today, days)
        if (scene.today !== today) scene = await loadEngagementSnapshot(office, id, today)
        const {who, verb, pick, much} = {...blind, ...reviewMethodOf[kind](scene, blind)}
        const done = await attemptAsUser(office, who, today, async (tx, then) => {
          const made = await sequenceOperations[verb](scene, {pick, much})(tx, then)
          trackProcedureAuthors(hands, scene, {verb, pick, much}, made, office.people[who].accountId)
        })
        if (!done) continue
        told.push(`${today} ${who}: ${verb}`)
        t.deepEqual(await listViolatedInvariants(office, id, today, hands, known), [], told.join('\n'))
        scene = await loadEngagementSnapshot(office, id, today)
        if (scene.engagement.state !== reached.at(-1)) reached.push(scene.engagement.state)
      }
    }),
    // Shrinking is turned off because it takes minutes, and a failing sequence is already printed in full up to its
    // first error.
    {numRuns: getPropertyTestRunCount(24), endOnFailure: true},
  )
  if (getPropertyTestRunCount(24) < 24) return
  const ways = await office.deps.db.selectFrom('signOff').select('way').execute()
  t.true(reached.filter((state) => state === 'closed').length > 2, 'whole audits were gone through')
  for (const wanted of ['colleague', 'second-look'] as const)
    t.true(
      ways.some(({way}) => way === wanted),
      wanted,
    )
})
