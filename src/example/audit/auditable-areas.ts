import type {BudgetSource, RiskFactorKey} from '#modules/audit/planning/plan/planning-basis.ts'
import type {AuditableKind} from '#modules/audit/planning/universe/auditable.ts'
import {roundDistricts} from './district-round-story.ts'
import {districtRoundText, planningText, universeText as text} from './texts/index.ts'

/** The scores in the order of the factors: strategy, operations, finance, compliance, knowledge. */
type Scores = readonly [number, number, number, number, number]

export type DemoAuditableArea = {
  agency: string
  kind: AuditableKind
  name: string
  source: BudgetSource | null
  /** In baht. */
  budget: number | null
  lastAuditedOn: string | null
  scores: Record<'chief-auditor' | 'auditor', Scores>
  reason: string
}

export const orderedRiskFactorKeys: readonly RiskFactorKey[] = [
  'strategy',
  'operations',
  'finance',
  'compliance',
  'knowledge',
]

const scoresByAuditor = (chief: Scores, auditor: Scores = chief) => ({'chief-auditor': chief, auditor})

/**
 * Everything that can be audited in the example province: projects, funds, processes, systems and duties of its
 * agencies.
 */
export const demoAuditableAreas: readonly DemoAuditableArea[] = [
  {
    agency: 'สำนักงานโยธาธิการและผังเมืองจังหวัดมุกดาหาร',
    kind: 'project',
    name: text.areas.embankment.name,
    source: 'province',
    budget: 48_500_000,
    lastAuditedOn: null,
    scores: scoresByAuditor([3, 3, 3, 2, 2], [3, 3, 3, 3, 2]),
    reason: text.areas.embankment.reason,
  },
  {
    agency: 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร',
    kind: 'procurement',
    name: text.areas.medicines.name,
    source: 'off-budget',
    budget: 32_000_000,
    lastAuditedOn: '2023-03-17',
    scores: scoresByAuditor([2, 3, 3, 3, 2], [2, 3, 3, 2, 2]),
    reason: text.areas.medicines.reason,
  },
  {
    agency: 'สำนักงานจังหวัดมุกดาหาร',
    kind: 'finance',
    name: text.areas.disbursement.name,
    source: 'province',
    budget: 126_000_000,
    lastAuditedOn: '2024-02-09',
    scores: scoresByAuditor([3, 2, 3, 2, 2]),
    reason: text.areas.disbursement.reason,
  },
  {
    agency: 'สำนักงานป้องกันและบรรเทาสาธารณภัยจังหวัดมุกดาหาร',
    kind: 'advances',
    name: text.areas.advances.name,
    source: 'advance',
    budget: 20_000_000,
    lastAuditedOn: '2022-08-26',
    scores: scoresByAuditor([2, 3, 3, 3, 2], [2, 3, 3, 3, 3]),
    reason: text.areas.advances.reason,
  },
  {
    agency: 'สำนักงานเกษตรและสหกรณ์จังหวัดมุกดาหาร',
    kind: 'project',
    name: text.areas.farming.name,
    source: 'cluster',
    budget: 8_400_000,
    lastAuditedOn: null,
    scores: scoresByAuditor([2, 2, 2, 2, 2], [2, 2, 2, 1, 2]),
    reason: text.areas.farming.reason,
  },
  {
    agency: 'สำนักงานพัฒนาชุมชนจังหวัดมุกดาหาร',
    kind: 'fund',
    name: text.areas.womensFund.name,
    source: 'off-budget',
    budget: 15_600_000,
    lastAuditedOn: '2023-07-21',
    scores: scoresByAuditor([2, 2, 3, 2, 2]),
    reason: text.areas.womensFund.reason,
  },
  {
    agency: 'ที่ทำการปกครองจังหวัดมุกดาหาร',
    kind: 'vehicles',
    name: text.areas.vehicles.name,
    source: 'interior',
    budget: 2_300_000,
    lastAuditedOn: '2024-06-14',
    scores: scoresByAuditor([1, 2, 2, 2, 1]),
    reason: text.areas.vehicles.reason,
  },
  {
    agency: 'สำนักงานทรัพยากรธรรมชาติและสิ่งแวดล้อมจังหวัดมุกดาหาร',
    kind: 'project',
    name: text.areas.waste.name,
    source: 'province',
    budget: 5_200_000,
    lastAuditedOn: null,
    scores: scoresByAuditor([2, 2, 1, 2, 2]),
    reason: text.areas.waste.reason,
  },
  {
    agency: 'สำนักงานที่ดินจังหวัดมุกดาหาร',
    kind: 'information-system',
    name: text.areas.landSystem.name,
    source: 'department',
    budget: 3_900_000,
    lastAuditedOn: null,
    scores: scoresByAuditor([2, 3, 2, 2, 3]),
    reason: text.areas.landSystem.reason,
  },
  {
    agency: 'สำนักงานวัฒนธรรมจังหวัดมุกดาหาร',
    kind: 'project',
    name: text.areas.festival.name,
    source: 'province',
    budget: 4_100_000,
    lastAuditedOn: '2025-01-30',
    scores: scoresByAuditor([2, 2, 2, 2, 1]),
    reason: text.areas.festival.reason,
  },
  {
    agency: 'ที่ทำการปกครองอำเภอดอนตาล',
    kind: 'assets',
    name: text.areas.inventory.name,
    source: 'interior',
    budget: null,
    lastAuditedOn: '2023-11-10',
    scores: scoresByAuditor([1, 2, 1, 2, 2]),
    reason: text.areas.inventory.reason,
  },
  {
    agency: 'สำนักงานจังหวัดมุกดาหาร',
    kind: 'duty',
    name: text.areas.complaints.name,
    source: null,
    budget: null,
    lastAuditedOn: null,
    scores: scoresByAuditor([2, 2, 1, 2, 2]),
    reason: text.areas.complaints.reason,
  },
  ...roundDistricts.map(
    ({name: agency}): DemoAuditableArea => ({
      agency,
      kind: 'finance',
      ...districtRoundText.area,
      source: 'interior',
      budget: null,
      lastAuditedOn: null,
      scores: scoresByAuditor([1, 2, 3, 2, 2]),
    }),
  ),
]

/** The items of the plan: what is audited, how and when. */
export const demoPlanItems = [
  {
    thing: 0,
    kind: 'compliance',
    objective: text.objectives.embankment,
    months: [11, 12],
    personDays: 60,
    budget: 35_000,
  },
  {
    thing: 1,
    kind: 'compliance',
    objective: text.objectives.medicines,
    months: [1, 2],
    personDays: 55,
    budget: 24_000,
  },
  {
    thing: 2,
    kind: 'financial',
    objective: text.objectives.disbursement,
    months: [3, 4],
    personDays: 50,
    budget: 12_000,
  },
  {
    thing: 3,
    kind: 'compliance',
    objective: text.objectives.advances,
    months: [5, 6],
    personDays: 45,
    budget: 28_000,
  },
  {
    thing: 6,
    kind: 'management',
    objective: text.objectives.vehicles,
    months: [7],
    personDays: 20,
    budget: 6_000,
  },
] as const

export const charterText = planningText.charter.text
