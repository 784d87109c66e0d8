import {type AnyDatabase, createTable, day, id, instant, money, name, number, text, version, word} from './columns.ts'

const recorded = {recorded_at: instant(), recorded_by_name: name(), version: version()}
const optional = {nullable: true} as const

/** The development plan of a year, its courses with their participants, and the plans of single officials. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'development_year',
    {
      id: id({primary: true}),
      unit_id: id({references: 'unit.id'}),
      fiscal_year: number(),
      aims: text(),
      budget: money(),
      staff_budget: money(optional),
      ...recorded,
    },
    {unique: {development_year_once: ['unit_id', 'fiscal_year']}},
  )
  await createTable(
    db,
    'course',
    {
      id: id({primary: true}),
      unit_id: id({references: 'unit.id'}),
      fiscal_year: number(),
      title: name(),
      need: name(optional),
      provider: word(),
      organiser: name(optional),
      letter: name(optional),
      training_kind: word(),
      starts_on: day(),
      ends_on: day(),
      hours: number(),
      venue: name(optional),
      audience: name(optional),
      places: number(),
      budget: money(),
      funds: name(optional),
      cost: money(optional),
      state: word(),
      reason: text(optional),
      ...recorded,
    },
    {index: {course_year: ['unit_id', 'fiscal_year']}},
  )
  await createTable(
    db,
    'course_participant',
    {
      id: id({primary: true}),
      course_id: id({references: 'course.id'}),
      official_id: id({references: 'official.id'}),
      unit_id: id({references: 'unit.id'}),
      post: text(optional),
      position_level: name(optional),
      result: word(),
      certificate: name(optional),
      ...recorded,
    },
    {
      unique: {course_participant_once: ['course_id', 'official_id']},
      index: {course_participant_official: ['official_id']},
    },
  )
  await createTable(
    db,
    'individual_plan',
    {
      id: id({primary: true}),
      official_id: id({references: 'official.id'}),
      unit_id: id({references: 'unit.id'}),
      fiscal_year: number(),
      appraisal_id: id({...optional, references: 'appraisal.id'}),
      superior_id: id({...optional, references: 'official.id'}),
      superior_name: text(),
      upper_id: id({...optional, references: 'official.id'}),
      state: word(),
      official_agreed_on: day(optional),
      superior_agreed_on: day(optional),
      superior_agreed_by: text(optional),
      ...recorded,
    },
    {
      unique: {individual_plan_once: ['official_id', 'fiscal_year']},
      index: {individual_plan_superior: ['superior_id', 'state'], individual_plan_year: ['fiscal_year', 'unit_id']},
    },
  )
  await createTable(
    db,
    'plan_activity',
    {
      id: id({primary: true}),
      plan_id: id({references: 'individual_plan.id'}),
      need: text(),
      method: word(optional),
      way: text(optional),
      starts_on: day(),
      ends_on: day(),
      progress: word(),
      hours: number(optional),
      result: text(optional),
      ...recorded,
    },
    {index: {plan_activity_plan: ['plan_id']}},
  )
}
