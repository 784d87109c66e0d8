// A failed email reveals to the administrator that something happened, so failed emails about secret records must stay
// hidden.

import test from 'ava'
import {defaultNoticePreferences, selectItemsToNotify} from '#services/notifications/notice.ts'
import {serve} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {setUpMeetingForToday} from '../../support/modules/committee/meetings.ts'
import {setUpSubcommitteeOffice} from '../../support/modules/committee/subcommittee.ts'
import {createTestPerson} from '../../support/people.ts'
import {enableTestEmailNotifications, testEmailAddress} from '../../support/services/notices.ts'

test('the administrator does not see failed emails about a disciplinary case that is sent for signature and then to the committee', async (t) => {
  const {deps, reported, colleague, chief, secretary} = await setUpSubcommitteeOffice(t)
  const admin = await colleague('แอด ระบบ', ['administrator'])
  const docket = await reported()
  const {smtp, soon, morning} = await enableTestEmailNotifications(t, deps)
  await morning('2027-01-15')
  for (const {id} of await deps.db.selectFrom('account').select('id').execute())
    smtp.refuse.set(testEmailAddress(id), 550)
  await docket.send('sent-to-committee', {to: 'province', words: 'เห็นควรไล่ออก'})
  await soon()
  await docket.sign()
  await morning('2027-01-18')
  t.deepEqual((await admin.getJson('/health/mail')).json().unreached, [])
  smtp.refuse.clear()
  await admin.post('/health/mail/retry')
  const mails = await smtp.deliver()
  t.regex(mails.find(({rcpt}) => rcpt === testEmailAddress(chief.accountId))?.subject ?? '', /พิจารณาเรื่องที่เสนอ/)
  t.true(mails.some(({rcpt}) => rcpt === testEmailAddress(secretary.accountId)))
})

onceOf(test)(
  'a user’s first notification email is marked secret if a secret task triggered it, although it summarises all tasks',
  (t) => {
    const one = {label: 'x', href: '/', day: null, when: null, count: 1, latest: ''}
    const paper = {...one, key: 'a', kind: 'decide', unlisted: true} as const
    const chore = {...one, key: 'b', kind: 'other', unlisted: false} as const
    t.like(selectItemsToNotify([paper, chore], null, defaultNoticePreferences, ['now']), {
      news: {length: 2},
      secret: true,
    })
    t.like(selectItemsToNotify([paper, chore], null, defaultNoticePreferences, ['now', 'day']), {
      news: {length: 2},
      secret: false,
    })
  },
)

for (const [kind, shown] of [
  ['fact-finding', 0],
  ['ethics', 2],
] as const)
  test(`the administrator sees ${shown} failed invitation emails for a committee of type ${kind}`, async (t) => {
    const {deps, secretary, meeting, members} = await setUpMeetingForToday(t, {kind, there: 0, members: 3, items: []})
    const admin = (await serve(t, deps)).as((await createTestPerson(deps, {roles: ['administrator']})).cookie)
    const {smtp, morning} = await enableTestEmailNotifications(t, deps)
    smtp.refuse.set(testEmailAddress(members[0]?.accountId ?? ''), 550).set('outside@example.go.th', 550)
    const form = `/dispatch/Meeting/${meeting.split('/').at(-1)}/invitation`
    t.is((await secretary.post(form, {addresses: 'outside@example.go.th'})).status, 303)
    await morning('2027-01-15')
    t.is((await admin.getJson('/health/mail')).json().unreached.length, shown)
  })
