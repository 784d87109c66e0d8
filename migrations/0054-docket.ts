import {
  type AnyDatabase,
  createTable,
  day,
  flag,
  id,
  instant,
  json,
  name,
  number,
  text,
  version,
  word,
} from './columns.ts'

const nullable = {nullable: true} as const
const recorded = {recorded_at: instant(), recorded_by_name: name()}
const inDocket = {id: id({primary: true}), docket_id: id({references: 'docket.id'})}
const person = {official_id: id(nullable), account_id: id(nullable), name: name()}

/** The secret file of a complaint against officials: who is accused, who works on it, who may not know of it, its steps. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'docket',
    {
      id: id({primary: true}),
      unit_id: id({references: 'unit.id'}),
      reference: word(),
      kind: word(),
      channel: word(),
      sender: name(nullable),
      letter: name(nullable),
      received_on: day(),
      anonymous: flag(),
      category: word(),
      title: name(),
      against: text(nullable),
      what: text(),
      when_where: text(nullable),
      evidence: text(nullable),
      witnesses: text(nullable),
      desk: word(nullable),
      state: word(),
      case_on: day(nullable),
      closed_on: day(nullable),
      joined_to_id: id(nullable),
      ...recorded,
      version: version(),
    },
    {
      unique: {docket_by_reference: ['reference']},
      index: {
        docket_by_end: ['closed_on', 'id'],
        docket_by_case: ['case_on', 'id'],
        docket_by_receipt: ['received_on'],
        docket_by_joined: ['joined_to_id'],
      },
    },
  )
  await createTable(
    db,
    'accused',
    {
      ...inDocket,
      official_id: id(nullable),
      name: name(),
      post: name(nullable),
      personnel_type: word(nullable),
      position_type: word(nullable),
      position_level: word(nullable),
      agency_id: id(nullable),
      agency: name(nullable),
      ministry: name(nullable),
      department: name(nullable),
      administration: word(nullable),
      removed_reason: text(nullable),
      ...recorded,
    },
    {index: {accused_by_docket: ['docket_id', 'id'], accused_by_official: ['official_id']}},
  )
  await createTable(
    db,
    'docket_bar',
    {...inDocket, ...person, why: word(), lifted_reason: text(nullable), ...recorded},
    {
      index: {
        docket_bar_by_docket: ['docket_id'],
        docket_bar_by_account: ['account_id', 'docket_id'],
        docket_bar_by_official: ['official_id', 'docket_id'],
      },
    },
  )
  await createTable(
    db,
    'docket_duty',
    {...inDocket, ...person, duty: word(), until_on: day(nullable), ended_on: day(nullable), ...recorded},
    {index: {docket_duty_by_docket: ['docket_id'], docket_duty_by_account: ['account_id', 'docket_id']}},
  )
  await createTable(
    db,
    'docket_step',
    {
      ...inDocket,
      accused_id: id(nullable),
      kind: word(),
      state: word(),
      place: number(nullable),
      on_day: day(),
      letter: name(nullable),
      words: text(nullable),
      details: json(),
      said: json(),
      typed: json(nullable),
      paper: json(nullable),
      signature: json(nullable),
      decision_id: id(nullable),
      withdrawn_reason: text(nullable),
      ...recorded,
    },
    {index: {docket_step_by_docket: ['docket_id', 'id'], docket_step_by_state: ['state', 'docket_id']}},
  )
}
