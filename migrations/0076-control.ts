import {type AnyDatabase, createTable, day, id, instant, json, name, number, text, version, word} from './columns.ts'

const may = {nullable: true} as const
const own = {id: id({primary: true}), unit_id: id({references: 'unit.id'})}
const recorded = {recorded_at: instant(), recorded_by_name: name(), version: version()}
const components = {
  environment: text(may),
  risk_assessment: text(may),
  activities: text(may),
  information: text(may),
  monitoring: text(may),
  conclusion: text(may),
}

/** The yearly report on internal control with what agencies and auditors give to it, and the risk plan. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'control_report',
    {
      ...own,
      fiscal_year: number(),
      due_on: day(),
      state: word(),
      ...components,
      addressee: name(may),
      content: json(may),
      signed_on: day(may),
      signature: json(may),
      sent_on: day(may),
      letter: name(may),
      ...recorded,
    },
    {unique: {control_report_year: ['unit_id', 'fiscal_year']}},
  )
  await createTable(
    db,
    'control_assessment',
    {
      ...own,
      province_id: id({references: 'unit.id'}),
      report_id: id({references: 'control_report.id'}),
      fiscal_year: number(),
      state: word(),
      ...components,
      submitted_on: day(may),
      signature: json(may),
      returned_words: text(may),
      ...recorded,
    },
    {unique: {control_assessment_year: ['unit_id', 'fiscal_year']}, index: {control_assessment_report: ['report_id']}},
  )
  await createTable(
    db,
    'control_row',
    {
      ...own,
      assessment_id: id({references: 'control_assessment.id'}),
      process: text(),
      risk: text(),
      control: text(may),
      evaluation: text(may),
      remaining: text(may),
      improvement: text(may),
      owner: name(may),
      due_on: day(may),
      finding_id: id(may),
      earlier_id: id(may),
      earlier_improvement: text(may),
      progress: word(may),
      progress_words: text(may),
      ...recorded,
    },
    {index: {control_row_assessment: ['assessment_id']}},
  )
  await createTable(
    db,
    'control_review',
    {
      ...own,
      report_id: id({references: 'control_report.id'}),
      state: word(),
      opinion: word(),
      risks_seen: text(may),
      observations: text(may),
      signed_on: day(may),
      signature: json(may),
      ...recorded,
    },
    {unique: {control_review_report: ['report_id']}},
  )
  await createTable(
    db,
    'risk_plan',
    {
      ...own,
      fiscal_year: number(),
      state: word(),
      approved_on: day(may),
      signed_on: day(may),
      signature: json(may),
      content: json(may),
      reported_on: day(may),
      figures: json(may),
      ...recorded,
    },
    {unique: {risk_plan_year: ['unit_id', 'fiscal_year']}},
  )
  await createTable(
    db,
    'planned_risk',
    {
      ...own,
      plan_id: id({references: 'risk_plan.id'}),
      kind: word(),
      process: text(),
      risk: text(),
      likelihood: number(),
      impact: number(),
      response: word(),
      measure: text(),
      owner: name(),
      due_on: day(may),
      progress: word(may),
      progress_words: text(may),
      likelihood_after: number(may),
      impact_after: number(may),
      ...recorded,
    },
    {index: {planned_risk_plan: ['plan_id']}},
  )
}
