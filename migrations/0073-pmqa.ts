import {type AnyDatabase, createTable, day, id, instant, json, name, text, version, word} from './columns.ts'

const recorded = {recorded_at: instant(), recorded_by_name: name(), version: version()}
const optional = {nullable: true} as const

/** A year's self-assessment by PMQA 4.0 with the office's profile, and the answer to each of its items. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'pmqa_assessment',
    {
      id: id({primary: true}),
      duty_id: id({references: 'duty.id'}),
      unit_id: id({references: 'unit.id'}),
      state: word(),
      mission: text(optional),
      products: text(optional),
      assets: text(optional),
      laws: text(optional),
      structure: text(optional),
      clients: text(optional),
      partners: text(optional),
      competition: text(optional),
      challenges: text(optional),
      improving: text(optional),
      staff: json(),
      profile_updated_on: day(optional),
      reviewed_on: day(optional),
      marks: json(optional),
      approved_on: day(optional),
      submitted_on: day(optional),
      assessed_on: day(optional),
      assessor_scores: json(optional),
      assessor_note: text(optional),
      indicator_id: id(optional),
      ...recorded,
    },
    {unique: {pmqa_assessment_duty: ['duty_id']}},
  )
  await createTable(
    db,
    'pmqa_answer',
    {
      id: id({primary: true}),
      item_id: id({references: 'duty_item.id'}),
      duty_id: id({references: 'duty.id'}),
      unit_id: id({references: 'unit.id'}),
      approach: text(optional),
      deployment: text(optional),
      outcome: text(optional),
      ties: json(),
      claims: json(),
      ...recorded,
    },
    {unique: {pmqa_answer_item: ['item_id']}, index: {pmqa_answer_duty: ['duty_id']}},
  )
}
