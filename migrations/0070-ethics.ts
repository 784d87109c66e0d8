import {type AnyDatabase, createTable, day, id, instant, name, number, text, version, word} from './columns.ts'

const own = {
  id: id({primary: true}),
  unit_id: id({references: 'unit.id'}),
  recorded_at: instant(),
  recorded_by_name: name(),
  version: version(),
}
const nullable = true

/** The work on ethics: who is responsible and what he reported, activities, advice, and breaches of conduct. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'ethics_year',
    {
      ...own,
      duty_id: id({references: 'duty.id'}),
      responsible: name(),
      named_by: name({nullable}),
      remarks: text({nullable}),
      sent_on: day({nullable}),
      letter: name({nullable}),
    },
    {unique: {ethics_year_duty: ['duty_id']}},
  )
  await createTable(
    db,
    'ethics_activity',
    {
      ...own,
      duty_id: id({references: 'duty.id'}),
      kind: word(),
      title: name(),
      held_on: day(),
      staff: number(),
      citizens: number(),
      words: text({nullable}),
    },
    {index: {ethics_activity_duty: ['duty_id']}},
  )
  await createTable(
    db,
    'ethics_question',
    {
      ...own,
      account_id: id({references: 'account.id'}),
      asked_on: day(),
      question: text(),
      answer: text({nullable}),
      answered_on: day({nullable}),
      answered_by_name: name({nullable}),
      for_all: text({nullable}),
    },
    {index: {ethics_question_account: ['account_id']}},
  )
  await createTable(
    db,
    'ethics_breach',
    {
      ...own,
      official_id: id({references: 'official.id'}),
      standard: name(),
      what: text(),
      measure: word(),
      ordered_by: name(),
      ordered_on: day(),
      result: text({nullable}),
      retracted_on: day({nullable}),
      reason: text({nullable}),
    },
    {index: {ethics_breach_official: ['official_id']}},
  )
}
