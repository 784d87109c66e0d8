// Compares every search result with the records' own tables and with the pages that the user can open.

import test from 'ava'
import type {Reader} from '#core'
import {referralPath} from '#modules/damrongtham/link/index.ts'
import {certificatePrintPath} from '#modules/personnel/certificate/certificate.ts'
import {commissionLetterPath} from '#modules/personnel/liaison/liaison.ts'
import {buildNormalisedSearchText} from '#thai'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'
import {runSearchIndexJob, searchResultUrls} from '../../support/services/search.ts'

/** A searchable record. The expected result for a user is the first of `pages` that the user can open. */
type Known = {kind: string; sort: string; pages: string[]; keys: string[]}

async function recordsIn(db: Reader): Promise<Known[]> {
  const known: Known[] = []
  const all = <T extends Parameters<Reader['selectFrom']>[0] & string>(table: T) =>
    db
      .selectFrom(table as 'unit')
      .selectAll()
      .execute() as unknown as Promise<Record<string, string>[]>
  const byId = async (table: 'unit' | 'committee' | 'agendaItem' | 'register' | 'tortCase') =>
    new Map((await all(table)).map((row) => [row.id, row]))
  const units = await byId('unit')
  const committees = await byId('committee')
  const items = await byId('agendaItem')
  const registers = await byId('register')
  const add = (kind: string, pages: string[], ...texts: unknown[]) =>
    known.push({
      kind,
      sort: `${kind} ${pages[0]?.replace(/\w{26}|[?#].*/g, '')}`,
      pages,
      keys: texts.map((text) => buildNormalisedSearchText(String(text ?? ''))),
    })
  for (const it of await all('official')) add('people', [`/personnel/officials/${it.id}`], it.searchText?.split(' ')[0])
  for (const it of await all('position'))
    if (!it.abolishedOn) add('posts', [`/personnel/positions/${it.id}`], `${it.title}${it.number}`)
  for (const it of await all('personnelOrder'))
    add('orders', [`/personnel/orders/${it.id}`], it.subject, it.number && `${it.number}/${it.numberYear}`)
  for (const it of await all('finding')) {
    const texts = [it.title, it.criteria, it.conditionFound, it.cause, it.effect, it.recommendation, it.sourceLetter]
    add('findings', [`/audit/findings/${it.id}`, `/audits/findings/${it.id}`], ...texts, units.get(it.agencyId)?.name)
  }
  for (const it of await all('engagement')) {
    const texts = [it.title, it.noticeLetter, `${it.number}/${it.fiscalYear}`, units.get(it.agencyId)?.name]
    add('engagements', [`/audit/engagements/${it.id}`, `/audits/${it.id}`], ...texts)
  }
  for (const it of await all('meeting')) {
    const texts = [`${it.number}/${it.year}`, committees.get(it.committeeId)?.name, it.place, it.noticeLetter]
    add('meetings', [`/meetings/${it.id}`], ...texts)
  }
  for (const it of items.values())
    if (it.state !== 'withdrawn')
      add('items', [`/meetings/${it.meetingId}/items/${it.id}`], it.title, it.background, it.proposal)
  for (const it of await all('resolution'))
    add(
      'resolutions',
      [`/resolutions/${it.id}`],
      items.get(it.itemId)?.title?.split(' ')[0],
      items.get(it.itemId)?.title,
      it.text,
    )
  for (const it of await all('matter'))
    if (it.searchText) add('matters', [`/damrongtham/matters/${it.id}`], it.searchText, `${it.number}/${it.fiscalYear}`)
  for (const it of await all('registerNumber'))
    if (!it.subject && it.state !== 'released') {
      const page = `/registers/${it.registerId}?below=${Number(it.number) + 1}`
      add('letters', [page], `${it.number}/${registers.get(it.registerId)?.year}`, it.label)
    }
  for (const it of await all('certificate'))
    if (it.number) add('letters', [certificatePrintPath(it.id ?? '')], `${it.number}/${it.numberYear}`)
  for (const it of await all('commissionLetter'))
    add('letters', [commissionLetterPath(it.id ?? '')], it.number, it.title)
  for (const it of await all('resolutionLetter'))
    if (it.letter) add('letters', [`/resolutions/${it.resolutionId}/letters/${it.id}/print`], it.letter)
  for (const it of await all('link')) if (it.letter) add('letters', [referralPath(it.id ?? '')], it.letter)
  for (const it of await all('oversightLetter'))
    add('letters', [`/oversight/${it.projectId}#letter-${it.id}`], it.letter, it.answerLetter)
  const torts = await byId('tortCase')
  for (const it of await all('tortStep'))
    if (it.letter) add('letters', [`/audit/findings/${torts.get(it.caseId)?.findingId}/tort#steps`], it.letter)
  for (const it of await all('documentRequest'))
    if (it.letter)
      add('letters', [`/audits/requests/${it.id}`, `/audit/engagements/${it.engagementId}/requests`], it.letter)
  for (const it of await all('distribution'))
    add('letters', [`/audit/engagements/${it.engagementId}/distribution`], it.letter)
  for (const it of await all('sourceReply')) add('letters', [`/audit/findings/${it.findingId}`], it.letter)
  return known
}

const having = (records: Known[], kind: string, word: string) =>
  records.filter((it) => it.kind === kind && it.keys.some((key) => key.includes(word)))

/**
 * Builds sample searches. It groups the records by `sort`, and takes the first, middle and last of each group. For
 * each, it searches for nine characters from the start, middle or end of the text, whichever matches the fewest
 * records.
 */
const questionsOf = (records: Known[]) =>
  [...Map.groupBy(records, ({sort}) => sort).values()].flatMap((some) =>
    [...new Set([some[0], some[some.length >> 1], some.at(-1)])].map((record) => {
      const {kind = '', keys: [key = ''] = []} = record ?? {}
      const pieces = [key.slice(-9), key.slice(0, 9), key.slice(key.length >> 1).slice(0, 9)].map((it) =>
        it.replace(/^\p{M}+/u, ''),
      )
      const count = (word: string) => having(records, kind, word).length
      return {kind, word: pieces.sort((a, b) => count(a) - count(b))[0] ?? ''}
    }),
  )

test('each user of the example province finds exactly the records whose pages that user can open', async (t) => {
  t.timeout(240_000)
  const deps = await createSeededTestDeps(t, exampleProvince)
  const {db} = deps
  const entries = () => db.selectFrom('searchEntry').select(['id', 'onDay', 'searchText']).orderBy('id').execute()
  const written = await entries()
  await db.deleteFrom('searchEntry').execute()
  await runSearchIndexJob(deps)
  t.deepEqual(await entries(), written, 'what each change entered is what the job enters')

  const nobody = await serve(t, deps)
  const records = await recordsIn(db)
  const questions = questionsOf(records)
  const dockets = await db.selectFrom('docket').select('reference').limit(2).execute()
  const shown = new Set<string>()
  const withheld = new Set<string>()
  for (const {accountName} of await db
    .selectFrom('account')
    .select('accountName')
    .where('closedAt', 'is', null)
    .execute()) {
    const client = await signedInClient(deps, nobody, accountName)
    const opens = new Map<string, boolean>()
    for (const {kind, word} of questions) {
      const his: string[] = []
      for (const {pages} of having(records, kind, word)) {
        for (const page of pages) if (!opens.has(page)) opens.set(page, (await client.getJson(page)).status < 400)
        const page = pages.find((each) => opens.get(each))
        if (page) his.push(page)
        ;(page ? shown : withheld).add(kind)
      }
      t.deepEqual((await searchResultUrls(client, word, {kind})).sort(), his.sort(), `${accountName}: ${kind} ${word}`)
    }
    for (const {reference} of dockets) t.deepEqual(await searchResultUrls(client, reference), [], accountName)
  }
  t.deepEqual([shown.size, withheld.size], [10, 10])
})
