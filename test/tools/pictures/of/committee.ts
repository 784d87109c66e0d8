import type {Deps} from '#core'
import {createFirstRecordPathResolver, type ScreenshotSpecsByName} from '../picture.ts'

const calledMeetings = ({db}: Deps) => db.selectFrom('meeting').where('state', '=', 'called').orderBy('id')
const called = (deps: Deps) => calledMeetings(deps).select('id')
const itsCommittee = (deps: Deps) => calledMeetings(deps).select('committeeId as id')

export const pictures: ScreenshotSpecsByName = {
  members: {
    as: 'secretary',
    path: createFirstRecordPathResolver('/committees/:id', itsCommittee),
    mark: '.page-actions',
  },
  agenda: {as: 'secretary', path: '/meetings/new'},
  notice: {
    as: 'secretary',
    path: createFirstRecordPathResolver('/meetings/:id/notice', ({db}) =>
      db.selectFrom('meeting').select('id').where('state', '=', 'draft'),
    ),
  },
  room: {
    as: 'secretary',
    path: createFirstRecordPathResolver('/meetings/:id/room', called),
    // The meeting room shows its buttons only from the meeting date, so the meeting is moved to today for one page
    // load.
    async prepare(page, deps) {
      const {id, heldOn} = await called(deps).select('heldOn').executeTakeFirstOrThrow()
      const meeting = deps.db.updateTable('meeting').where('id', '=', id)
      await meeting.set({heldOn: deps.clock.today()}).execute()
      await page.reload().finally(() => meeting.set({heldOn}).execute())
    },
    mark: '.room-people button',
  },
  proceedings: {
    as: 'secretary',
    path: createFirstRecordPathResolver('/meetings/:id/proceedings', ({db}) =>
      db.selectFrom('minutes').select('meetingId as id').where('state', '=', 'sent'),
    ),
    mark: '.proceedings-item:has([value="resolved"]:checked) .choices',
  },
  minutes: {
    as: 'secretary',
    path: createFirstRecordPathResolver('/meetings/:id/minutes', ({db}) =>
      db.selectFrom('minutes').select('meetingId as id').where('state', '=', 'sent'),
    ),
    mark: '.page-actions',
  },
  tasks: {as: 'secretary', path: '/resolutions/tasks', mark: 'td .btn'},
  reply: {as: 'member', path: createFirstRecordPathResolver('/meetings/:id', called), mark: '#reply'},
  interest: {
    as: 'member',
    path: createFirstRecordPathResolver('/meetings/:id', called),
    async prepare(page) {
      const item = await page.locator('.agenda-title a').last().getAttribute('href')
      await page.goto(`${item}/declaration`)
    },
  },
  proposal: {as: 'member', path: createFirstRecordPathResolver('/committees/:id/proposals/new', itsCommittee)},
}
