import test from 'ava'
import * as fc from 'fast-check'
import {readText} from '#lib'
import {assuranceEngagementStates} from '#modules/audit/fieldwork/engagement/engagement.ts'
import {isFindingOpenOrDraft, listEngagementBlockers} from '#modules/audit/fieldwork/engagement/gates.ts'
import type {EngagementWithRelatedRecords} from '#modules/audit/fieldwork/engagement/read-engagement.ts'
import type {EngagementState} from '#modules/audit/tables.ts'

const findings = fc.array(
  fc.record({
    state: fc.constantFrom('draft', 'issued', 'responded', 'in-progress', 'closed', 'withdrawn'),
    closureVerified: fc.constantFrom(0, 1),
  }),
  {maxLength: 4},
)

const papers = fc.array(
  fc.record({
    state: fc.constantFrom('draft', 'prepared', 'reviewed'),
    openNotes: fc.constantFrom(0, 0, 1),
    procedureId: fc.constant(null),
  }),
  {maxLength: 4},
)

const lead = {who: 'หนึ่ง', more: 'lead', fromDay: '2026-10-01', toDay: null}

/**
 * Generates an engagement that meets all prerequisites, apart from its random findings, working papers, impairment and
 * distribution.
 */
const file = fc
  .record({findings, papers, bars: fc.boolean(), distributed: fc.boolean()})
  .map(({bars, distributed, ...more}) => {
    const rest = {scope: 'ปีงบประมาณ 2570', conclusion: 'ดี', responseDueOn: null, reportDecidedOn: '2027-01-14'}
    const small = {
      objective: [{more: 'บรรลุ'}],
      member: [lead],
      slot: [],
      report: [{}],
      meeting: [{more: 'opening'}, {more: 'closing'}],
      distribution: distributed ? [{whoName: 'report'}] : [],
    }
    const engagement = {id: 'งาน', kind: 'compliance', state: 'planned', ...rest}
    return {
      engagement,
      small,
      agencies: [],
      procedures: [],
      signOffs: [],
      matrix: [],
      impairments: [{bars}],
      ...more,
    } as unknown as EngagementWithRelatedRecords
  })

const free = (to: EngagementState, of: EngagementWithRelatedRecords) =>
  listEngagementBlockers(to, of, '2027-01-15').length === 0

test('an engagement cannot be closed while a finding is open or was closed without verification', async (t) => {
  let closed = 0
  await fc.assert(
    fc.property(file, (of) => {
      if (!free('closed', of)) return
      closed += 1
      for (const finding of of.findings) {
        t.false(isFindingOpenOrDraft(finding))
        t.true(finding.state !== 'closed' || finding.closureVerified === 1)
      }
    }),
    {numRuns: 500},
  )
  t.true(closed > 0, 'some are closed')
})

test('an engagement cannot be announced or started while an impairment bars a team member', async (t) => {
  let announced = 0
  await fc.assert(
    fc.property(file, fc.constantFrom<EngagementState[]>('notified', 'programme-approved', 'fieldwork'), (of, to) => {
      if (!free(to, of)) return
      announced += 1
      t.false(of.impairments.some(({bars}) => bars))
    }),
  )
  t.true(announced > 0, 'some are announced')
})

test('a report cannot be submitted until every working paper is reviewed', async (t) => {
  let sent = 0
  await fc.assert(
    fc.property(file, (of) => {
      if (!free('final-report', of)) return
      sent += 1
      t.true(of.papers.every(({state}) => state === 'reviewed'))
    }),
    {numRuns: 500},
  )
  t.true(sent > 0, 'some go up')
})

test('a finding without a response blocks the report exactly until the response period ends', async (t) => {
  await fc.assert(
    fc.property(file, fc.constantFrom(null, '2027-01-14', '2027-01-15', '2027-01-16'), (of, responseDueOn) => {
      const params = {...of, engagement: {...of.engagement, responseDueOn}}
      const keys = listEngagementBlockers('final-report', params, '2027-01-15').map(({message}) => message.key)
      const waits = of.findings.some(({state}) => state === 'issued') && responseDueOn !== '2027-01-14'
      t.is(keys.includes('engagement.block.responsesMissing'), waits)
    }),
  )
})

test('every unmet prerequisite of an engagement links to a page or anchor that exists', (t) => {
  const none = {scope: '', conclusion: null, responseDueOn: null, reportDecidedOn: null, answer: null, askedBy: null}
  const small = {objective: [], member: [], report: [], meeting: [], distribution: []}
  const bare = (kind: string) =>
    ({
      engagement: {id: 'งาน', kind, state: 'planned', ...none},
      small,
      agencies: [],
      procedures: [],
      signOffs: [],
      matrix: [],
      impairments: [{bars: true}],
      findings: [{state: 'draft'}, {state: 'issued'}, {state: 'closed', closureVerified: 0}],
      papers: [
        {state: 'draft', openNotes: 1},
        {state: 'prepared', openNotes: 0},
      ],
    }) as unknown as EngagementWithRelatedRecords
  const page = readText('views/audit/engagement/show.hbs')
  const rooms = new Set(['programme', 'papers', 'meetings', 'findings', 'report', 'team', 'distribution'])
  for (const kind of ['compliance', 'consulting'])
    for (const to of assuranceEngagementStates)
      for (const {href} of listEngagementBlockers(to, bare(kind), '2027-01-15')) {
        const [path = '', place] = href.split('#')
        const room = path.split('/')[4]
        t.true(place === undefined ? rooms.has(room ?? '') : page.includes(`id="${place}"`), href)
      }
})
