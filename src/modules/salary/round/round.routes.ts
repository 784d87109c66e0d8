import {canSome, type Deps} from '#core'
import {invalidField} from '#lib'
import {screeningCommittees} from '#modules/performance'
import {namedOfficials} from '#modules/personnel'
import {timelineFor} from '#services/history'
import {receiving, sendExample, tableUpload} from '#services/imports'
import {listRoutes, plainList} from '#services/lists'
import {endOfTime} from '#thai'
import {
  type Ctx,
  field,
  formGroup,
  loadById,
  panelsOf,
  queryOf,
  type Routes,
  readerOf,
  show,
  translatorFor,
  withdrawalForm,
} from '#web'
import {problemAt} from '#web/fields'
import {hundredths} from '../hundredths-field.ts'
import {wholePercent} from '../increase.ts'
import {lawOf} from '../law.ts'
import {mostScores, scoresForm} from '../line/scores.ts'
import {proposeForAll} from '../pool/pool.actions.ts'
import {tableOn} from '../table/salary-table.store.ts'
import type {SalaryRoundTable} from '../tables.ts'
import {changesPage} from './changes.page.ts'
import {changesOf, firstRoundQuestions} from './changes.ts'
import {readRound} from './read-round.ts'
import {
  assertOpen,
  beginRound,
  recordScreening,
  roundWithdrawal,
  setConditions,
  takeOverChanges,
} from './round.actions.ts'
import {roundPage} from './round.page.ts'
import {ownProvince, rounds} from './round.store.ts'
import {
  isOfEmployees,
  roundBadge,
  roundChoiceOf,
  roundCrumbs,
  roundName,
  roundPath,
  roundsCrumb,
  roundsPath,
  roundsThatCanBegin,
  tablesPath,
} from './round.ts'

const one = roundPath(':id')
const optional = {optional: true} as const

const statementFields = {
  postsDeclared: field.checkbox({...optional, help: true}),
  conductDeclared: field.checkbox({...optional, help: true}),
}

export function roundListRoutes(router: Routes, deps: Deps): void {
  const keeps = (ability: Ctx['state']['caller']['ability']) => canSome(ability, 'edit', 'SalaryRound')
  const list = plainList(deps, {
    path: roundsPath,
    messages: 'salaryRound',
    lead: 'salaryRound.lead',
    allows: (ability) => canSome(ability, 'read', 'SalaryRound'),
    async items({ability, t}) {
      const rows = await rounds.all(deps.db, ability).orderBy('effectiveOn', 'desc').orderBy('staffKind').execute()
      return rows.map((row) => ({href: roundPath(row.id), name: roundName(row, t), badge: roundBadge(row, t)}))
    },
    columns: [{label: 'salaryRound.field.state', of: ({badge}) => badge}],
    add: {path: roundPath('new'), label: 'salaryRound.form.begin.title', allows: keeps},
    place: ({ability, t}) => ({otherAdd: keeps(ability) ? {label: t('salaryTable.many'), href: tablesPath} : null}),
  })
  listRoutes(router, deps, list)
  formGroup(router, deps, {messages: 'salaryRound', above: (_, t) => [roundsCrumb(t)]})('begin', {
    path: roundPath('new'),
    load: (ctx: Ctx) => ownProvince(deps.db, ctx.state.caller.ability),
    elsewhere: async ({id}) =>
      (await tableOn(deps.db, id, endOfTime))
        ? null
        : {location: `${tablesPath}/new`, flash: {key: 'salaryTable.first'}},
    fields: {round: field.text(40, {kind: 'radios'}), ...statementFields},
    values: (_, ctx) => ({round: queryOf(ctx).round}),
    widgets: (_, t) => ({
      round: {
        options: roundsThatCanBegin(deps.clock.today()).map((it) => ({
          value: roundChoiceOf(it),
          label: roundName(it, t),
        })),
      },
    }),
    async questions({id}, {round}) {
      const key = roundsThatCanBegin(deps.clock.today()).find((each) => roundChoiceOf(each) === round)
      return key && isOfEmployees(key) ? firstRoundQuestions(deps, {...key, unitId: id}) : []
    },
    async run(tx, {id}, {round, postsDeclared, conductDeclared}) {
      const key = roundsThatCanBegin(tx.today).find((each) => roundChoiceOf(each) === round)
      if (!key) throw invalidField('round', 'form.choiceUnknown')
      return beginRound(tx, deps, id, key, {postsDeclared, conductDeclared: conductDeclared && !isOfEmployees(key)})
    },
    redirect: roundPath,
    created: true,
  })
}

const ofOfficials = {limitsWrittenOn: null, leaveTimesLimit: null, lateTimesLimit: null, conductDeclared: null}

export function roundRoutes(router: Routes, deps: Deps): void {
  router.get(one, async (ctx) => {
    const {caller, lang} = ctx.state
    const round = await loadById(deps, rounds, 'read')(ctx)
    const {events, all} = await timelineFor(deps, caller, 'SalaryRound', round.id, lang)
    show(ctx, deps, 'salary/round', {
      ...roundPage(await readRound(deps, round), readerOf(ctx, deps)),
      panels: await panelsOf(deps, caller, {subject: 'SalaryRound', id: round.id}, lang),
      history: events,
      allHistory: all,
    })
  })
  const load = loadById(deps, rounds, 'edit')
  const form = formGroup<SalaryRoundTable>(router, deps, {messages: 'salaryRound', load, above: roundCrumbs})
  form('conditions', {
    path: `${one}/conditions`,
    requireOpen: assertOpen,
    fields: {
      ...statementFields,
      limitsWrittenOn: field.date({...optional, help: true}),
      leaveTimesLimit: field.integer(0, 366, {...optional, width: 'short'}),
      lateTimesLimit: field.integer(0, 366, {...optional, width: 'short'}),
      committeeId: field.reference({...optional, help: true}),
    },
    adapt: (round) => (isOfEmployees(round) ? ofOfficials : {}),
    widgets: async (_round, _t, {state}) => ({
      committeeId: {
        options: (await screeningCommittees(deps.db, state.caller.ability)).map(({id, name}) => ({
          value: id,
          label: name,
        })),
      },
    }),
    values: (round) => ({...round, postsDeclared: !!round.postsDeclared, conductDeclared: !!round.conductDeclared}),
    version: ({version}) => version,
    check: ({limitsWrittenOn, leaveTimesLimit, lateTimesLimit}) =>
      limitsWrittenOn === null && typeof (leaveTimesLimit ?? lateTimesLimit) === 'number'
        ? [problemAt('limitsWrittenOn', 'salaryRound.problem.limitsDay')]
        : [],
    run(tx, {id}, input, {version}) {
      const declared = {postsDeclared: input.postsDeclared ? 1 : 0, conductDeclared: input.conductDeclared ? 1 : 0}
      return setConditions(tx, deps, id, {...input, ...declared}, version)
    },
  })
  form('scores', {
    path: `${one}/scores`,
    requireOpen: assertOpen,
    fields: {
      file: tableUpload('salaryRound.field.file', mostScores),
      doneOn: field.actDay({...optional, label: 'paperScores.field.toldOn', help: 'paperScores.field.toldOnHelp'}),
    },
    view: 'table-upload',
    ...receiving(deps, 'salary-scores', ({id}: SalaryRoundTable, {doneOn}: {doneOn: string | null}) => ({
      id,
      doneOn: doneOn ?? '',
    })),
  })
  router.get(`${one}/scores/example.xlsx`, async (ctx) => {
    const {columns, target} = scoresForm(await load(ctx))
    const shown = columns.filter(({field}) => field !== 'surname')
    await sendExample(ctx, 'salaryRound.field.file', shown, undefined, target)
  })
  form('changes', {
    path: `${one}/changes`,
    view: 'salary/changes',
    page: (round, t) => (round.state === 'open' ? {} : {lead: t(`salaryRound.change.${round.state}`)}),
    async model(round, {page}, ctx) {
      const changes = await changesOf(deps, deps.db, round)
      const added = await namedOfficials(
        deps.db,
        changes.added.slice(0, 100).map(({line}) => line.officialId),
      )
      const addedNames = added.map(({name}) => name).join(', ')
      return {
        ...(await page()),
        ...changesPage(changes, translatorFor(ctx)),
        addedNames,
        isOpen: round.state === 'open',
      }
    },
    run: (tx, {id}) => takeOverChanges(tx, deps, id),
    flash: (count) => ({key: 'salaryRound.form.changes.said', values: {count}}),
  })
  form('propose', {
    path: `${one}/proposal`,
    requireOpen: assertOpen,
    messages: 'salaryPool',
    fields: {reservePercent: hundredths(wholePercent), anew: field.checkbox(optional)},
    adapt: async (round) => ({reservePercent: hundredths((await lawOf(deps, deps.db, round)).budget, {help: true})}),
    run: (tx, {id}, {reservePercent, anew}) => proposeForAll(tx, deps, id, {reservePercent: reservePercent ?? 0, anew}),
    flash: (count) => ({key: 'salaryRound.form.propose.said', values: {count}}),
  })
  form('screening', {
    path: `${one}/screening`,
    fields: {screenedOn: field.actDay(), screening: field.textarea(4000, {help: true, rows: 3})},
    values: (round) => round,
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => recordScreening(tx, deps, id, input, version),
  })
  form('remove', {
    path: `${one}/removal`,
    ...withdrawalForm(deps, roundWithdrawal),
    fields: {reason: field.textarea(2000, {rows: 2})},
    page: () => ({grave: true}),
    redirect: () => roundsPath,
  })
}
