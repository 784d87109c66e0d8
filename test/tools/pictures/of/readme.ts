import {createFirstRecordPathResolver, type ScreenshotSpecsByName} from '../picture.ts'

export const pictures: ScreenshotSpecsByName = {
  overview: {as: 'governor', path: '/overview'},
  today: {as: 'hr-head', path: '/'},
  schedule: {as: 'chief-auditor', path: '/audit/schedule'},
  pack: {
    as: 'member',
    async path({db}) {
      const {id, meetingId} = await db
        .selectFrom('agendaItem')
        .innerJoin('file', 'file.subjectId', 'agendaItem.id')
        .select(['agendaItem.id', 'meetingId'])
        .where('mediaType', '=', 'application/pdf')
        .where('agendaItem.closedAt', 'is', null)
        .executeTakeFirstOrThrow()
      return `/meetings/${meetingId}/items/${id}`
    },
    prepare: (page) => page.waitForLoadState('networkidle'),
  },
  breach: {
    as: 'hr-head',
    path: createFirstRecordPathResolver('/compliance/results/:id', ({db}) =>
      db
        .selectFrom('ruleResult')
        .select('id')
        .where('ruleId', '=', 'civil-service/probation-evaluated')
        .where('outcome', '=', 'breached'),
    ),
  },
}
