// The columns of the list of findings.
import {type Reader, translateGlossaryTermsToEnglish} from '#core'
import {unitColumn, unitDirectory} from '#modules/personnel'
import {ageInDays, type ListColumn, notApplicable, translatedCodes} from '#services/lists'
import {daysBetween} from '#thai'
import type {PageViewerContext} from '#web'
import {calculateFindingBalance} from '../balance.ts'
import {loadFindingCategories} from '../category/category.store.ts'
import {awaitsCorrectiveAction} from '../follow-up/follow-up.ts'
import {buildExternalReplyBadge, externalReplyDueOn} from '../others/others.ts'
import {type FindingRepeat, repeatKinds} from '../repeat.store.ts'
import {severityColumn} from '../severity.ts'
import type {FindingStep} from '../step/step.ts'
import {describeTortCaseStatus, type FindingReplyAndTortLookup, getAssessedTortDebt} from './board.obligations.ts'
import {describeFindingAge, describeFindingDeadline, progressColumn} from './board.page.ts'
import type {ExportedFinding, FindingsBoardRow} from './board.store.ts'

/**
 * The texts of a finding are read only for `longColumns`, its reply and tort case only for `obligationColumns`, and what
 * it repeats only for `repeatColumns`.
 */
export type ListedFinding = FindingsBoardRow &
  Partial<ExportedFinding> &
  Partial<ReturnType<FindingReplyAndTortLookup> & FindingRepeat> & {response?: FindingStep | undefined}

export const longColumns = ['respondedOn', 'lastFollowedUpOn', 'receivedOn', 'conditionFound', 'recommendation']

export const repeatColumns = ['repeat', 'repeatOf']

export const obligationColumns = [
  'replyLetter',
  'replySentOn',
  'tortNext',
  'tortDueOn',
  'tortRecovered',
  'tortOutstanding',
  'recovered',
  'outstanding',
]

type Column = ListColumn<ListedFinding>

const outstandingOf = (row: ListedFinding) =>
  calculateFindingBalance({...row, recovered: row.tort?.recovered ?? null}).outstanding

/** A tort case can bring in more than the finding asks for. The excess is left out, so that the three amounts agree. */
const recoveredOf = (row: ListedFinding) => (row.toReturn === null ? null : row.toReturn - (outstandingOf(row) ?? 0))

export async function buildFindingColumns(
  db: Reader,
  {today, lang, t}: PageViewerContext,
  severities: readonly string[],
): Promise<Column[]> {
  const directory = await unitDirectory(db)
  const named = (name: string) => ({name, label: t(`followUp.column.${name}`)})
  const text = (name: string, value: Column['value']): Column => ({...named(name), value, sortOnly: true})
  const day = (name: string, value: Column['value']): Column => ({...named(name), kind: 'day', value})
  const money = (name: string, amount: (row: ListedFinding) => number | null | undefined): Column => ({
    ...named(name),
    kind: 'money',
    value: (row) => amount(row) ?? notApplicable,
  })
  const inEnglish = (name: string, value: (row: ListedFinding) => string | null | undefined): Column[] =>
    lang === 'en' ? [text(`${name}InEnglish`, (row) => translateGlossaryTermsToEnglish(value(row) ?? ''))] : []

  function listStateRemarks(row: ListedFinding) {
    const reply = buildExternalReplyBadge(row, row.reply, today, t)
    const tort = row.tort && describeTortCaseStatus(row.tort, today, t)
    return [
      row.percent !== null && t('followUp.percentDone', {percent: row.percent}),
      row.extensionAskedOn && t('followUp.what.extension'),
      reply && {text: reply.label, tone: reply.late ? 'attention' : null},
      tort && {text: [tort.words, tort.money].filter(Boolean).join(' · '), tone: tort.late ? 'attention' : null},
    ]
  }

  // The workbook has the columns in this order.
  return [
    {
      ...unitColumn(directory, t, {
        ...named('agency'),
        unitOf: (row: ListedFinding) => row.agencyId,
        dayOf: (row) => row.closedOn ?? undefined,
      }),
      remarks: (row) => [
        Boolean(outstandingOf(row)) && t('others.board.outstanding', {amount: outstandingOf(row) ?? 0}),
      ],
    },
    text('title', (row) => row.title),
    {...named('from'), value: (row) => row.engagementTitle ?? t(`followUp.source.${row.source}`), under: 'title'},
    {...text('letter', (row) => row.sourceLetter), under: 'title'},
    severityColumn(severities, t),
    {...progressColumn(t), remarks: listStateRemarks},
    {...day('issuedOn', (row) => row.issuedOn), remarks: (row) => [describeFindingAge(row, today, t)]},
    day('respondedOn', (row) => row.respondedOn ?? null),
    {
      ...day('dueOn', (row) => row.dueOn),
      remarks(row) {
        const {words, late} = describeFindingDeadline(row, today, t)
        return [words && {text: words, tone: late ? 'attention' : null}]
      },
    },
    {...named('percent'), kind: 'number', value: (row) => row.percent, sortOnly: true, averagedOnly: true},
    day('lastFollowedUpOn', (row) => row.lastFollowedUpOn ?? null),
    {...money('toReturn', (row) => row.toReturn), compared: true},
    money('returned', (row) => row.returned),
    day('closedOn', (row) => row.closedOn ?? notApplicable),
    {...day('receivedOn', (row) => row.receivedOn ?? notApplicable), sortOnly: true},
    {...day('replyDueOn', (row) => externalReplyDueOn(row) ?? notApplicable), sortOnly: true},
    text('replyLetter', (row) => row.reply?.letter ?? notApplicable),
    {...day('replySentOn', (row) => row.reply?.sentOn ?? notApplicable), sortOnly: true},
    money('damage', (row) => row.damage),
    text('tortNext', ({tort}) =>
      tort ? t(tort.next ? `tort.next.${tort.next}` : 'tort.state.closed') : notApplicable,
    ),
    {...day('tortDueOn', (row) => row.tort?.due?.on ?? notApplicable), sortOnly: true},
    money('tortRecovered', (row) => row.tort?.recovered),
    money('tortOutstanding', ({tort}) => tort && getAssessedTortDebt(tort)),
    {...money('outstanding', outstandingOf), summed: true, beside: 'sum:toReturn'},
    text('conditionFound', (row) => [row.conditionFound, row.ownCondition].filter(Boolean).join('\n')),
    text('recommendation', (row) => row.recommendation ?? null),
    ...inEnglish('agency', (row) => directory.get(row.agencyId)?.label),
    ...inEnglish('severity', (row) => row.severity),
    {...named('category'), value: (row) => row.category, order: await loadFindingCategories(db, today), under: 'title'},
    ...inEnglish('category', (row) => row.category),
    {
      ...named('daysOpen'),
      ...ageInDays,
      value: (row) => row.issuedOn && daysBetween(row.issuedOn, row.closedOn ?? today),
    },
    {
      ...named('daysOverdue'),
      ...ageInDays,
      value: (row) =>
        row.dueOn && row.dueOn < today && awaitsCorrectiveAction(row) ? daysBetween(row.dueOn, today) : notApplicable,
      notApplicableLabel: t('followUp.board.notOverdue'),
    },
    {
      ...named('daysToClose'),
      ...ageInDays,
      value: ({issuedOn, closedOn}) => (closedOn ? issuedOn && daysBetween(issuedOn, closedOn) : notApplicable),
    },
    {...named('repeat'), value: (row) => row.repeat ?? null, ...translatedCodes(repeatKinds, 'followUp.repeat', t)},
    text('repeatOf', (row) => row.repeatOf ?? notApplicable),
    {...day('responseDueOn', ({response}) => (response ? response.dueOn : notApplicable)), sortOnly: true},
    {...money('recovered', recoveredOf), beside: 'sum:toReturn', compared: true},
  ]
}
