import test, {type ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {demoPeople} from '#example/people.ts'
import {addresses} from './support/addresses.ts'
import {type Client, serve} from './support/app.ts'
import {onceOf} from './support/database.ts'
import {exampleProvince, seeded} from './support/example.ts'
import {pagesAt} from './support/pdf.ts'
import {signedIn} from './support/people.ts'
import {documentOf} from './support/word.ts'

/** A record with a secret part: words that stand in no other, its own page, and what its addresses name. */
type Secret = {what: string; words: string; page: string; named: Record<string, string>}

/** One of each kind in the example province. */
async function secretsIn({db}: Deps, member: Client): Promise<Secret[]> {
  const item = await db
    .selectFrom('agendaItem')
    .innerJoin('resolution', 'resolution.itemId', 'agendaItem.id')
    .select(['agendaItem.id', 'agendaItem.meetingId', 'agendaItem.committeeId', 'agendaItem.title'])
    .select('resolution.id as resolutionId')
    .where('secrecy', '<>', 'open')
    .executeTakeFirstOrThrow()
  const agenda = `/meetings/${item.meetingId}/items/${item.id}`
  const named = {'/meetings/:id': item.meetingId, '/resolutions/:id': item.resolutionId, ':item': item.id}

  const note = 'บันทึกส่วนตัวของกรรมการมาลี'
  await member.post(`${agenda}/note`, {text: note, version: '0'})

  const order = await db
    .selectFrom('personnelOrder')
    .select('id')
    .where('origin', '=', 'own')
    .where('issued', '=', 1)
    .executeTakeFirstOrThrow()
  const subject = 'ลงโทษตัดเงินเดือนเรื่องปกปิด'
  await db.updateTable('personnelOrder').set({secret: 1, subject}).where('id', '=', order.id).execute()

  const finding = await db
    .selectFrom('finding')
    .select(['id', 'engagementId', 'title'])
    .where('issuedOn', 'is', null)
    .where('engagementId', 'is not', null)
    .executeTakeFirstOrThrow()
  const engagementId = finding.engagementId ?? ''
  return [
    {
      what: 'an item of an agenda',
      words: item.title,
      page: agenda,
      named: {...named, '/committees/:id': item.committeeId},
    },
    {what: 'a member’s own note', words: note, page: `${agenda}/note`, named},
    {
      what: 'an order',
      words: subject,
      page: `/personnel/orders/${order.id}`,
      named: {'/personnel/orders/:id': order.id},
    },
    {
      what: 'a finding before it is issued',
      words: finding.title,
      page: `/audit/findings/${finding.id}`,
      named: {
        '/audit/findings/:id': finding.id,
        '/audits/findings/:id': finding.id,
        '/audit/engagements/:id': engagementId,
      },
    },
  ]
}

/** Every address that can be asked for: those without a record, and those of the secret records. */
function asked(secrets: readonly Secret[]): string[] {
  const found = new Set<string>()
  const paths = Object.entries(addresses).flatMap(([address, may]) =>
    address.startsWith('GET ') && may !== 'public' ? [address.slice(4)] : [],
  )
  for (const path of paths)
    for (const {named} of secrets) {
      const filled = Object.entries(named).reduce(
        (text, [of, id]) => text.replace(of, of.startsWith('/') ? of.replace(':id', id) : id),
        path,
      )
      if (!filled.includes(':') && !/sign-out|\/(new|edit|filters)$/.test(filled)) found.add(filled)
    }
  return [...found]
}

const ofRecord = /\/[0-9A-HJKMNP-TV-Z]{26}/

/** A record's own addresses in all their forms; of lists the model, which holds all that the page shows. */
async function textsAt(client: Client, path: string): Promise<string[]> {
  if (!ofRecord.test(path)) return [(await client.getJson(path)).text]
  if (path.endsWith('.pdf')) return pagesAt(client, path)
  const page = await client.get(path)
  if (page.status !== 200 || /\.(xlsx|csv)$/.test(path)) return [page.text]
  const texts = [page.text, (await client.getJson(path)).text]
  if (!page.text.includes('class="sheet-page"')) return texts
  const word = await fetch(`${client.url}${path}?as=word`, {headers: {cookie: client.cookie ?? ''}})
  return [...texts, await documentOf(new Uint8Array(await word.arrayBuffer()))]
}

/** A PDF breaks its lines where it must. */
const squeezed = (text: string) => text.replaceAll(/\s/g, '')

// who may read what is decided by the same conditions on every database
onceOf(test)('nobody finds in any form what he may not read on the page of its record', async (t: ExecutionContext) => {
  t.timeout(300_000)
  const deps = await seeded(t, exampleProvince)
  const nobody = await serve(t, deps)
  const as = (account: string): Promise<Client> => signedIn(deps, nobody, account)
  const secrets = await secretsIn(deps, await as('member'))
  const [item] = secrets
  const pack = await textsAt(await as('secretary'), `/meetings/${item?.named['/meetings/:id']}/pack.pdf`)
  t.true(squeezed(pack.join()).includes(squeezed(item?.words ?? '?')), 'the search would find it in a pack')
  const told: string[] = []
  const cache = new Map<string, number>()
  for (const {account} of demoPeople) {
    const client = await as(account)
    const hidden: Secret[] = []
    for (const secret of secrets) if (!(await client.get(secret.page)).text.includes(secret.words)) hidden.push(secret)
    for (const {what} of hidden) cache.set(what, (cache.get(what) ?? 0) + 1)
    for (const address of asked(secrets))
      for (const text of await textsAt(client, address))
        for (const {what, words: wording} of hidden)
          if (squeezed(text).includes(squeezed(wording))) told.push(`${account} finds ${what} at ${address}`)
  }
  t.deepEqual([...new Set(told)], [])
  for (const {what} of secrets) {
    const count = cache.get(what) ?? 0
    t.true(count > 0 && count < demoPeople.length, `${what} is kept from ${count} of ${demoPeople.length}`)
  }
})
