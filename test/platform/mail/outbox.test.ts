import test from 'ava'
import {queueMail} from '../../../src/platform/mail/index.ts'
import {inWork} from '../../../src/platform/work.ts'
import {testParts} from '../../support/app.ts'
import {person} from '../../support/people.ts'
import {giveAddress, withMail} from '../../support/smtp.ts'

test('a mail goes over TLS with its Thai subject, its text and its attachment', async (t) => {
  const parts = await testParts(t)
  const smtp = await withMail(t, parts)
  const {accountId, caller} = await person(parts)
  await giveAddress(parts, accountId, 'somchai@example.go.th')
  const attachments = [{name: 'หนังสือ.pdf', type: 'application/pdf', bytes: new Uint8Array(700_000).fill(7)}]
  await inWork(parts, caller, (work) =>
    queueMail(work, parts, {to: {accountId}, subject: 'เชิญประชุม', text: 'เรียน', attachments}),
  )
  const [mail] = await smtp.deliver()
  t.like(mail, {rcpt: 'somchai@example.go.th', subject: 'เชิญประชุม', secure: true})
  t.is(mail?.attachments[0]?.size, 700_000)
  t.deepEqual(await smtp.deliver(), [])
})
