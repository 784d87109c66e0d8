// The audit module's search sources. Users of an audited agency find only what was issued to their agency, with links
// to the agency's own pages.

import {type SqlBool, sql} from 'kysely'
import {type Ability, can, canSome, type Reader, translator, visible} from '#core'
import {createIndexedSource, parseSearchCursor, type SearchSource} from '#services/search'
import {bangkokDay, buildNormalisedSearchText, formatFiscalYear, type Lang} from '#thai'
import {agenciesById} from './agencies.ts'
import {agencyColumns, withAgencyName} from './agency.store.ts'
import {isAgencyInformedSql, loadRoundAgencyIds} from './fieldwork/agency/engagement-agency.store.ts'
import {engagementPath} from './fieldwork/engagement/engagement.ts'
import {workingPaperPath} from './fieldwork/paper/working-paper.ts'
import {distributionPath} from './fieldwork/report/distribution.ts'
import {documentRequestsPath} from './fieldwork/request/document-request.ts'
import {agencyFindingPath, agencyRequestPath, auditeeNoticePath} from './follow-up/auditee/notice.ts'
import {findingPath, findingTextParts} from './follow-up/finding/finding.ts'
import {externalFindingSources} from './follow-up/finding/others/others.ts'
import {tortPath} from './follow-up/tort/tort.ts'

const findingHref = (row: {id: string; unitId: string}, ability: Ability) =>
  (can(ability, 'inspect', 'Finding', row) ? findingPath : agencyFindingPath)(row.id)

const findings = createIndexedSource({
  kind: 'findings',
  part: 6,
  erasable: true,
  table: 'finding',
  rows: (db: Reader) =>
    db
      .selectFrom('finding')
      .innerJoin('unit as agency', 'agency.id', 'finding.agencyId')
      .leftJoin('unit as above', 'above.id', 'agency.parentId')
      .select(['finding.id', 'finding.unitId', 'title', 'sourceLetter', 'issuedOn', 'recordedAt', ...findingTextParts])
      .select(agencyColumns),
  follows: {Finding: 'finding.id', Unit: 'finding.agencyId'},
  texts: (row) => [row.title, row.unitName, row.sourceLetter, ...findingTextParts.map((part) => row[part])],
  day: ({issuedOn, recordedAt}) => issuedOn ?? bangkokDay(recordedAt),
  may: (ability) => canSome(ability, 'read', 'Finding'),
  readable: (ability) => visible(ability, 'read', 'Finding', 'finding'),
  show: (row, ability) => ({
    href: findingHref(row, ability),
    title: row.title,
    under: withAgencyName(row).agencyName,
  }),
})

const contains = (word: string) => sql<SqlBool>`instr(${sql.ref('searchEntry.searchText')}, ${word}) > 0`

/**
 * Finds the external audit bodies whose Thai or English name contains one of the search words. Each body is returned
 * with the search words that did not match its name.
 */
function bodiesNamedBy(words: readonly string[]) {
  return externalFindingSources.flatMap((source) => {
    const name = buildNormalisedSearchText(
      ...(['th', 'en'] as const).map((lang) => translator(lang)(`followUp.source.${source}`)),
    )
    const remaining = words.filter((word) => !name.includes(word))
    return source !== 'other' && remaining.length < words.length ? [{source, remaining}] : []
  })
}

/**
 * Finds another audit body's findings by that body's name. The name is a translated message, so it is not in the search
 * index.
 */
const findingsByBody: SearchSource = {
  kind: 'findings',
  may: findings.may,
  async find(db, ability, question) {
    const bodies = bodiesNamedBy(question.words)
    if (bodies.length === 0) return []
    const start = parseSearchCursor(question)
    const rows = await db
      .selectFrom('finding')
      .innerJoin('searchEntry', 'searchEntry.id', 'finding.id')
      .innerJoin('unit as agency', 'agency.id', 'finding.agencyId')
      .leftJoin('unit as above', 'above.id', 'agency.parentId')
      .select(['finding.id', 'finding.unitId', 'finding.title', 'finding.source', 'searchEntry.onDay'])
      .select(agencyColumns)
      .where(visible(ability, 'read', 'Finding', 'finding'))
      .where('finding.engagementId', 'is', null)
      .where((is) =>
        is.or(
          bodies.map(({source, remaining}) => is.and([is('finding.source', '=', source), ...remaining.map(contains)])),
        ),
      )
      .where('searchEntry.onDay', '>=', question.from ?? '')
      .where('searchEntry.onDay', '<=', start.day)
      .where((is) => is('searchEntry.onDay', '<', start.day).or('finding.id', '<', start.id))
      .orderBy('searchEntry.onDay', 'desc')
      .orderBy('finding.id', 'desc')
      .limit(question.limit)
      .execute()
    const t = translator(question.lang)
    return rows.map((row) => ({
      href: findingHref(row, ability),
      title: row.title,
      under: `${withAgencyName(row).agencyName} · ${t(`followUp.source.${row.source}`)}`,
      day: row.onDay,
      place: row.onDay + row.id,
    }))
  },
}

const selectEngagements = (db: Reader) =>
  db
    .selectFrom('engagement')
    .innerJoin('unit as agency', 'agency.id', 'engagement.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .select(['engagement.id', 'engagement.unitId', 'title', 'fiscalYear', 'noticeLetter', 'notifiedOn', 'recordedAt'])
    .select(['engagement.number', 'engagement.agencyId'])
    .select(agencyColumns)
    .where('engagement.destroyedOn', 'is', null)

type FoundEngagement = Awaited<ReturnType<ReturnType<typeof selectEngagements>['execute']>>[number]

const showEngagement = (row: FoundEngagement, ability: Ability, lang: Lang) => ({
  href: (can(ability, 'read', 'Engagement', row) ? engagementPath : auditeeNoticePath)(row.id),
  title: row.title,
  // An agency does not learn which other agencies take part.
  under: [
    (can(ability, 'read', 'Engagement', row) || can(ability, 'read', 'AuditNotice', row)) &&
      withAgencyName(row).agencyName,
    formatFiscalYear(row.fiscalYear, lang),
  ]
    .filter(Boolean)
    .join(' · '),
})

/** The SQL condition that the reader belongs to the agency of the row `part`, and that this agency knows of the audit. */
const isInformedReader = (ability: Ability) =>
  sql<SqlBool>`(${visible(ability, 'read', 'AuditNotice', 'part')} and ${isAgencyInformedSql})`

const engagements = createIndexedSource<FoundEngagement & {agencyCount: number}>({
  kind: 'engagements',
  part: 7,
  erasable: true,
  table: 'engagement',
  rows: (db: Reader) =>
    selectEngagements(db).select(
      sql<number>`(select count(*) from engagement_agency part where part.engagement_id = engagement.id and part.is_audited = 1 and part.withdrawn_on is null)`.as(
        'agencyCount',
      ),
    ),
  follows: {Engagement: 'engagement.id', Unit: 'engagement.agencyId'},
  texts: (row) => [
    `${row.number}/${row.fiscalYear}`,
    row.title,
    row.agencyCount > 1 ? null : row.unitName,
    row.noticeLetter,
  ],
  day: ({notifiedOn, recordedAt}) => notifiedOn ?? bangkokDay(recordedAt),
  may: (ability) => canSome(ability, 'read', 'Engagement') || canSome(ability, 'read', 'AuditNotice'),
  readable: (ability) =>
    sql<SqlBool>`(${visible(ability, 'read', 'Engagement', 'engagement')} or exists (select 1 from engagement_agency part where part.engagement_id = engagement.id and ${isInformedReader(ability)}))`,
  show: showEngagement,
})

/**
 * Finds a round by the name of any of its agencies. These names are not in the index, because an agency that could search
 * them would learn which others take part.
 */
const roundsByAgency: SearchSource = {
  kind: 'engagements',
  may: engagements.may,
  async find(db, ability, question) {
    const agencies = await agenciesById(db)
    const rounds = await loadRoundAgencyIds(db)
    const named = [...new Set([...rounds.values()].flat())].flatMap((id) => {
      const name = buildNormalisedSearchText(agencies.get(id)?.name ?? '')
      const remaining = question.words.filter((word) => !name.includes(word))
      return remaining.length < question.words.length ? {id, remaining} : []
    })
    if (named.length === 0) return []
    const start = parseSearchCursor(question)
    const matchingParts = db
      .selectFrom('engagementAgency as part')
      .select('part.id')
      .where(sql<SqlBool>`part.engagement_id = engagement.id and part.is_audited = 1 and part.withdrawn_on is null`)
      .where(sql<SqlBool>`(${visible(ability, 'read', 'Engagement', 'engagement')} or ${isInformedReader(ability)})`)
      .where((is) =>
        is.or(named.map(({id, remaining}) => is.and([is('part.agencyId', '=', id), ...remaining.map(contains)]))),
      )
    const rows = await selectEngagements(db)
      .innerJoin('searchEntry', 'searchEntry.id', 'engagement.id')
      .select('searchEntry.onDay')
      .where(({exists}) => exists(matchingParts))
      .where('searchEntry.onDay', '>=', question.from ?? '')
      .where('searchEntry.onDay', '<=', start.day)
      .where((is) => is('searchEntry.onDay', '<', start.day).or('engagement.id', '<', start.id))
      .orderBy('searchEntry.onDay', 'desc')
      .orderBy('engagement.id', 'desc')
      .limit(question.limit)
      .execute()
    return rows.map((row) => ({
      ...showEngagement(row, ability, question.lang),
      day: row.onDay,
      place: row.onDay + row.id,
      texts: can(ability, 'read', 'Engagement', row)
        ? (rounds.get(row.id) ?? []).map((id) => agencies.get(id)?.name ?? null)
        : [],
    }))
  },
}

const papers = createIndexedSource({
  kind: 'papers',
  part: 19,
  erasable: true,
  table: 'workingPaper',
  rows: (db: Reader) =>
    db
      .selectFrom('workingPaper')
      .innerJoin('engagement', 'engagement.id', 'workingPaper.engagementId')
      .select(['workingPaper.id', 'workingPaper.engagementId', 'workingPaper.reference', 'workingPaper.title'])
      .select(['workingPaper.recordedAt', 'engagement.title as engagementTitle', 'engagement.fiscalYear']),
  follows: {WorkingPaper: 'workingPaper.id'},
  texts: ({reference, title}) => [reference, title],
  day: ({recordedAt}) => bangkokDay(recordedAt),
  may: (ability) => canSome(ability, 'read', 'WorkingPaper'),
  readable: (ability) =>
    sql<SqlBool>`(${visible(ability, 'read', 'WorkingPaper', 'workingPaper')} and ${visible(ability, 'read', 'Engagement', 'engagement')})`,
  show: (row, _ability, lang) => ({
    href: workingPaperPath(row),
    title: `${row.reference} ${row.title}`,
    under: `${row.engagementTitle} · ${formatFiscalYear(row.fiscalYear, lang)}`,
  }),
})

/**
 * Makes the numbers of the letters in a tort liability case searchable by everyone who may read the case. The names of
 * people who may be liable are never indexed.
 */
const tortLetters = createIndexedSource({
  kind: 'letters',
  part: 12,
  erasable: true,
  table: 'tortStep',
  rows: (db: Reader) =>
    db
      .selectFrom('tortStep')
      .innerJoin('tortCase', 'tortCase.id', 'tortStep.caseId')
      .innerJoin('finding', 'finding.id', 'tortCase.findingId')
      .select(['tortStep.id', 'tortStep.letter', 'tortStep.onDay', 'findingId', 'finding.title'])
      .where('tortStep.letter', 'is not', null),
  follows: {TortCase: 'tortStep.caseId'},
  texts: ({letter}) => [letter],
  day: ({onDay}) => onDay,
  may: (ability) => canSome(ability, 'read', 'TortCase'),
  readable: (ability) =>
    sql<SqlBool>`(${visible(ability, 'read', 'TortCase', 'tortCase')} and ${visible(ability, 'inspect', 'Finding', 'finding')})`,
  show: ({findingId, letter, title}, _, lang) => ({
    href: `${tortPath(findingId)}#steps`,
    title: letter ?? '',
    under: `${translator(lang)('tort.one')} · ${title}`,
  }),
})

const requestLetters = createIndexedSource({
  kind: 'letters',
  part: 14,
  erasable: true,
  table: 'documentRequest',
  rows: (db: Reader) =>
    db
      .selectFrom('documentRequest')
      .select(['documentRequest.id', 'letter', 'askedOn', 'engagementId', 'unitId', 'what'])
      .where('letter', 'is not', null),
  follows: {DocumentRequest: 'documentRequest.id'},
  texts: ({letter}) => [letter],
  day: ({askedOn}) => askedOn,
  may: (ability) => canSome(ability, 'read', 'DocumentRequest'),
  readable: (ability) => visible(ability, 'read', 'DocumentRequest', 'documentRequest'),
  show: ({id, letter, engagementId, unitId, what}, ability, lang) => ({
    href: can(ability, 'read', 'DocumentRequest', {unitId})
      ? documentRequestsPath(engagementId)
      : agencyRequestPath(id),
    title: letter ?? '',
    under: `${translator(lang)('auditee.request.one')} · ${what.slice(0, 120)}`,
  }),
})

const sentLetters = createIndexedSource({
  kind: 'letters',
  part: 15,
  erasable: true,
  table: 'distribution',
  rows: (db: Reader) =>
    db
      .selectFrom('distribution')
      // Joins the engagement for the permission check: a distribution list is visible to users who may inspect the
      // engagement's findings.
      .innerJoin(
        db.selectFrom('engagement').select(['id as engagementId', 'unitId']).as('audit'),
        'audit.engagementId',
        'distribution.engagementId',
      )
      .select(['distribution.id', 'letter', 'sentOn', 'audit.engagementId', 'paper', 'recipient']),
  follows: {Engagement: 'distribution.engagementId'},
  writtenAt: 'distribution.recordedAt',
  texts: ({letter}) => [letter],
  day: ({sentOn}) => sentOn,
  may: (ability) => canSome(ability, 'inspect', 'Finding'),
  readable: (ability) => visible(ability, 'inspect', 'Finding', 'audit'),
  show: ({letter, engagementId, paper, recipient}, _, lang) => ({
    href: distributionPath(engagementId),
    title: letter,
    under: `${translator(lang)(`distribution.paper.${paper}`)} · ${recipient}`,
  }),
})

const repliesToOthers = createIndexedSource({
  kind: 'letters',
  part: 16,
  table: 'sourceReply',
  rows: (db: Reader) =>
    db
      .selectFrom('sourceReply')
      .innerJoin('finding', 'finding.id', 'sourceReply.findingId')
      .select(['sourceReply.id', 'sourceReply.letter', 'sourceReply.sentOn', 'findingId', 'finding.title']),
  follows: {Finding: 'sourceReply.findingId'},
  texts: ({letter}) => [letter],
  day: ({sentOn}) => sentOn,
  may: (ability) => canSome(ability, 'inspect', 'Finding'),
  readable: (ability) => visible(ability, 'inspect', 'Finding', 'finding'),
  show: ({letter, findingId, title}) => ({href: findingPath(findingId), title: letter, under: title}),
})

/**
 * Makes agencies' responses and progress reports searchable by letter number. Only those that arrived as paper letters
 * and were typed in have a number.
 */
const agencyLetters = createIndexedSource({
  kind: 'letters',
  part: 20,
  erasable: true,
  table: 'signature',
  rows: (db: Reader) =>
    db
      .selectFrom('signature')
      .innerJoin('finding', 'finding.id', 'signature.subjectId')
      .select(['signature.id', 'signature.paperNumber', 'signature.doneOn', 'signature.subjectId'])
      .select('finding.title')
      .where('signature.act', 'in', ['agency-answered', 'agency-progressed'])
      .where('signature.paperNumber', 'is not', null)
      .where('signature.withdrawnOn', 'is', null),
  follows: {Finding: 'signature.subjectId'},
  texts: ({paperNumber}) => [paperNumber],
  day: ({doneOn}) => doneOn,
  may: (ability) => canSome(ability, 'inspect', 'Finding'),
  readable: (ability) => visible(ability, 'inspect', 'Finding', 'finding'),
  show: ({paperNumber, subjectId, title}) => ({href: findingPath(subjectId), title: paperNumber ?? '', under: title}),
})

export const sources = [
  findings,
  findingsByBody,
  agencyLetters,
  engagements,
  roundsByAgency,
  papers,
  tortLetters,
  requestLetters,
  sentLetters,
  repliesToOthers,
]
