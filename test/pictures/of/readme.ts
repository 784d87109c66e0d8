import {type Pictures, record} from '../picture.ts'

export const pictures: Pictures = {
  overview: {as: 'governor', path: '/overview'},
  today: {as: 'hr-head', path: '/'},
  schedule: {as: 'chief-auditor', path: '/audit/schedule'},
  pack: {
    as: 'member',
    path: record('/meetings/:id', ({db}) => db.selectFrom('meeting').select('id').where('state', '=', 'called')),
  },
  breach: {
    as: 'hr-head',
    path: record('/compliance/results/:id', ({db}) =>
      db
        .selectFrom('ruleResult')
        .select('id')
        .where('ruleId', '=', 'civil-service/probation-evaluated')
        .where('outcome', '=', 'breached'),
    ),
  },
}
