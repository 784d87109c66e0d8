import type {Deps} from '#core'
import {invalidField} from '#lib'
import {listScreeningCommittees} from '#modules/performance'
import {listOfficialIdsAndNames} from '#modules/personnel'
import {loadTimeline} from '#services/history'
import {buildImportFormOptions, sendExampleWorkbook, tableUploadField} from '#services/imports'
import {serveList} from '#services/lists'
import {endOfTime} from '#thai'
import {
  type Ctx,
  createRecordByIdLoader,
  field,
  formGroup,
  getPageViewerContext,
  loadRecordPanels,
  parseQueryParams,
  type Routes,
  show,
  translatorFor,
  withdrawalForm,
} from '#web'
import {buildFieldError} from '#web/fields'
import {twoDecimalNumberField} from '../hundredths-field.ts'
import {hundredPercentInBasisPoints} from '../increase.ts'
import {loadSalaryLaw} from '../law.ts'
import {salaryIncreaseList} from '../line/line.list.ts'
import {buildSalaryScoreImportLayout, maxSalaryScoreRows} from '../line/scores.ts'
import {proposeRatesForAllPools} from '../pool/pool.actions.ts'
import {findSalaryTableOn} from '../table/salary-table.store.ts'
import type {SalaryRoundTable} from '../tables.ts'
import {salaryRoundChangesPage} from './changes.page.ts'
import {findRoundChanges, listRatingSettingsToConfirm} from './changes.ts'
import {readSalaryRound} from './read-round.ts'
import {
  assertSalaryRoundOpen,
  beginSalaryRound,
  hasSalaryRound,
  recordScreening,
  refreshLinesFromRecords,
  roundWithdrawal,
  setRoundConditions,
} from './round.actions.ts'
import {salaryRoundList} from './round.list.ts'
import {roundPage} from './round.page.ts'
import {requireSalaryProvince, salaryRoundEntity} from './round.store.ts'
import {
  isEmployeeRound,
  listStartableSalaryRounds,
  roundCrumbs,
  roundName,
  roundOptionValue,
  roundPath,
  roundsCrumb,
  roundsPath,
  salaryTablesPath,
} from './round.ts'

const roundRoute = roundPath(':id')
const optional = {optional: true} as const

const statementFields = {
  postsDeclared: field.checkbox({...optional, help: true}),
  conductDeclared: field.checkbox({...optional, help: true}),
}

export function roundListRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, salaryRoundList)
  serveList(router, deps, salaryIncreaseList)
  formGroup(router, deps, {messages: 'salaryRound', above: (_, t) => [roundsCrumb(t)]})('begin', {
    path: roundPath('new'),
    load: (ctx: Ctx) => requireSalaryProvince(deps.db, ctx.state.caller.ability),
    elsewhere: async ({id}) =>
      (await findSalaryTableOn(deps.db, id, endOfTime))
        ? null
        : {location: `${salaryTablesPath}/new`, flash: {key: 'salaryTable.first'}},
    fields: {round: field.text(40, {kind: 'radios'}), ...statementFields},
    values: (_, ctx) => ({round: parseQueryParams(ctx).round}),
    async widgets({id}, t, {state}) {
      const options = await Array.fromAsync(listStartableSalaryRounds(deps.clock.today()), async (key) => ({
        value: roundOptionValue(key),
        label: roundName(key, t),
        ...((await hasSalaryRound(deps.db, state.caller.ability, id, key)) && {
          disabled: true,
          help: t('salaryRound.problem.begun'),
        }),
      }))
      return {round: {options}}
    },
    async questions({id}, {round}) {
      const key = listStartableSalaryRounds(deps.clock.today()).find((each) => roundOptionValue(each) === round)
      return key && isEmployeeRound(key) ? listRatingSettingsToConfirm(deps, {...key, unitId: id}) : []
    },
    async run(tx, {id}, {round, postsDeclared, conductDeclared}) {
      const key = listStartableSalaryRounds(tx.today).find((each) => roundOptionValue(each) === round)
      if (!key) throw invalidField('round', 'form.choiceUnknown')
      return beginSalaryRound(tx, deps, id, key, {
        postsDeclared,
        conductDeclared: conductDeclared && !isEmployeeRound(key),
      })
    },
    redirect: roundPath,
    created: true,
  })
}

const civilServantOnlyFields = {
  limitsWrittenOn: null,
  leaveTimesLimit: null,
  lateTimesLimit: null,
  conductDeclared: null,
}

export function roundRoutes(router: Routes, deps: Deps): void {
  router.get(roundRoute, async (ctx) => {
    const {caller, lang} = ctx.state
    const round = await createRecordByIdLoader(deps, salaryRoundEntity, 'read')(ctx)
    const {events, all} = await loadTimeline(deps, caller, 'SalaryRound', round.id, lang)
    show(ctx, deps, 'salary/round', {
      ...roundPage(await readSalaryRound(deps, round), getPageViewerContext(ctx, deps)),
      panels: await loadRecordPanels(deps, caller, {subject: 'SalaryRound', id: round.id}, lang),
      history: events,
      allHistory: all,
    })
  })
  const load = createRecordByIdLoader(deps, salaryRoundEntity, 'edit')
  const form = formGroup<SalaryRoundTable>(router, deps, {messages: 'salaryRound', load, above: roundCrumbs})
  form('conditions', {
    path: `${roundRoute}/conditions`,
    requireOpen: assertSalaryRoundOpen,
    fields: {
      ...statementFields,
      limitsWrittenOn: field.date({...optional, help: true}),
      leaveTimesLimit: field.integer(0, 366, {...optional, width: 'short'}),
      lateTimesLimit: field.integer(0, 366, {...optional, width: 'short'}),
      committeeId: field.reference({...optional, help: true}),
    },
    adapt: (round) => (isEmployeeRound(round) ? civilServantOnlyFields : {}),
    widgets: async (_round, _t, {state}) => ({
      committeeId: {
        options: (await listScreeningCommittees(deps.db, state.caller.ability)).map(({id, name}) => ({
          value: id,
          label: name,
        })),
      },
    }),
    values: (round) => ({...round, postsDeclared: !!round.postsDeclared, conductDeclared: !!round.conductDeclared}),
    version: ({version}) => version,
    check: ({limitsWrittenOn, leaveTimesLimit, lateTimesLimit}) =>
      limitsWrittenOn === null && typeof (leaveTimesLimit ?? lateTimesLimit) === 'number'
        ? [buildFieldError('limitsWrittenOn', 'salaryRound.problem.limitsDay')]
        : [],
    run(tx, {id}, input, {version}) {
      const declared = {postsDeclared: input.postsDeclared ? 1 : 0, conductDeclared: input.conductDeclared ? 1 : 0}
      return setRoundConditions(tx, deps, id, {...input, ...declared}, version)
    },
  })
  form('scores', {
    path: `${roundRoute}/scores`,
    requireOpen: assertSalaryRoundOpen,
    fields: {
      file: tableUploadField('salaryRound.field.file', maxSalaryScoreRows),
      doneOn: field.actDay({...optional, label: 'paperScores.field.toldOn', help: 'paperScores.field.toldOnHelp'}),
    },
    view: 'table-upload',
    ...buildImportFormOptions(deps, 'salary-scores', ({id}: SalaryRoundTable, {doneOn}: {doneOn: string | null}) => ({
      id,
      doneOn: doneOn ?? '',
    })),
  })
  router.get(`${roundRoute}/scores/example.xlsx`, async (ctx) => {
    const {columns, target} = buildSalaryScoreImportLayout(await load(ctx))
    const shown = columns.filter(({field}) => field !== 'surname')
    await sendExampleWorkbook(ctx, 'salaryRound.field.file', shown, undefined, target)
  })
  form('changes', {
    path: `${roundRoute}/changes`,
    view: 'salary/changes',
    page: (round, t) => (round.state === 'open' ? {} : {lead: t(`salaryRound.change.${round.state}`)}),
    async model(round, {page}, ctx) {
      const changes = await findRoundChanges(deps, deps.db, round)
      const added = await listOfficialIdsAndNames(
        deps.db,
        changes.added.slice(0, 100).map(({line}) => line.officialId),
      )
      const addedNames = added.map(({name}) => name).join(', ')
      return {
        ...(await page()),
        ...salaryRoundChangesPage(changes, translatorFor(ctx)),
        addedNames,
        isOpen: round.state === 'open',
      }
    },
    run: (tx, {id}) => refreshLinesFromRecords(tx, deps, id),
    flash: (count) => ({key: 'salaryRound.form.changes.said', values: {count}}),
  })
  form('propose', {
    path: `${roundRoute}/proposal`,
    requireOpen: assertSalaryRoundOpen,
    messages: 'salaryPool',
    fields: {reservePercent: twoDecimalNumberField(hundredPercentInBasisPoints), anew: field.checkbox(optional)},
    adapt: async (round) => ({
      reservePercent: twoDecimalNumberField((await loadSalaryLaw(deps, deps.db, round)).budget, {help: true}),
    }),
    run: (tx, {id}, {reservePercent, anew}) =>
      proposeRatesForAllPools(tx, deps, id, {reservePercent: reservePercent ?? 0, anew}),
    flash: (count) => ({key: 'salaryRound.form.propose.said', values: {count}}),
  })
  form('screening', {
    path: `${roundRoute}/screening`,
    fields: {screenedOn: field.actDay(), screening: field.textarea(4000, {help: true, rows: 3})},
    values: (round) => round,
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => recordScreening(tx, deps, id, input, version),
  })
  form('remove', {
    path: `${roundRoute}/removal`,
    ...withdrawalForm(deps, roundWithdrawal),
    fields: {reason: field.textarea(2000, {rows: 2})},
    page: () => ({grave: true}),
    redirect: () => roundsPath,
  })
}
