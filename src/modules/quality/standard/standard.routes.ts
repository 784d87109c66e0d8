import {canSome, type Deps, translateCitation} from '#core'
import {forbidden, notFound, orNotFound} from '#lib'
import {listOwnAuditUnits, requireOwnAuditUnit} from '#modules/audit'
import {formatDay} from '#thai'
import {
  type Ctx,
  fact,
  field,
  formGroup,
  getPageViewerContext,
  type PageViewerContext,
  parseQueryParams,
  type Routes,
  show,
} from '#web'
import {buildFieldError, readFilters} from '#web/fields'
import {qualityPath, qualityTabs} from '../quality-tabs.ts'
import {parseScoreBands} from './bands.ts'
import {saveEditionChoice} from './edition-choice.actions.ts'
import {loadUnitStandardsEdition, readEditionChoice, readVerdictScoreBands} from './edition-choice.store.ts'
import {
  findStandardsEdition,
  listStandardsEditions,
  type StandardsEdition,
  standardPath,
  standardsPath,
} from './standard.ts'

const choicePath = (edition: string) => `/audit/quality/editions/${edition}`

type UnitUse = {isInUse: boolean; usedFrom: string | null; bands: Awaited<ReturnType<typeof readVerdictScoreBands>>}

/** Builds the page `/audit/quality/standards`. */
function standardsPage(
  edition: StandardsEdition,
  {isInUse, usedFrom, bands}: UnitUse,
  {ability, lang, t}: PageViewerContext,
) {
  const {from, to, scale, citation} = edition
  return {
    title: edition.name[lang],
    lead: to === null ? t('standard.inForce', {from}) : t('standard.ended', {from, to}),
    ...qualityTabs('standards', ability, t),
    editions: listStandardsEditions().map((other) => ({
      label: other.name[lang],
      href: `${standardsPath}?edition=${other.edition}`,
      current: other === edition,
    })),
    choose: canSome(ability, 'correct', 'QualityProgramme') ? choicePath(edition.edition) : null,
    about: [
      fact(t('standard.instrument'), translateCitation(lang, citation.instrument), {
        note: lang === 'en' ? citation.instrument : null,
      }),
      fact(t('standard.use'), t(isInUse ? 'standard.assessment' : 'standard.crosswalkOnly')),
      ...(usedFrom ? [fact(t('standard.field.usedFrom'), formatDay(usedFrom, lang, 'long'))] : []),
      fact(t('standard.certainty'), t(`rules.certainty.${citation.certainty}`)),
    ],
    note: edition.note[lang],
    scale: {
      certainty: t(`rules.certainty.${scale.certainty}`),
      levels: scale.levels.map((level) => ({score: String(level.score), name: level[lang]})),
      notApplicable: scale.notApplicable,
      bands: bands.map((band) => ({name: band[lang], from: t('standard.from', {from: band.from})})),
    },
    parts: edition.parts.map((part) => ({
      name: part[lang],
      groups: edition.groups
        .filter((group) => group.part === part.code)
        .map((group) => ({
          code: group.code,
          isFirst: group === edition.groups[0],
          name: group[lang],
          standards: edition.standards
            .filter((standard) => standard.group === group.code)
            .map((standard) => ({
              code: standard.code,
              name: standard[lang],
              // Link to the standard's evidence page only if the user may read it. External assessors may not, and see
              // the evidence next to each score instead.
              href: canSome(ability, 'read', 'StandardEvidence')
                ? `${standardPath(standard.code)}?edition=${edition.edition}`
                : null,
              practices: standard.practices
                .filter(({code}) => code !== standard.code)
                .map((practice) => ({
                  text: practice[lang],
                  // The edition of the standards has an overall certainty rating. Show a rating beside an individual
                  // practice only if it differs from the overall one.
                  certainty:
                    practice.certainty === citation.certainty ? null : t(`rules.certainty.${practice.certainty}`),
                })),
            })),
        })),
    })),
  }
}

export function standardRoutes(router: Routes, deps: Deps): void {
  // The editions are loaded before any page is shown, so that an invalid file is reported with its name and property.
  listStandardsEditions()
  router.get(standardsPath, (ctx) => showStandards(ctx, deps))
  formGroup(router, deps, {
    messages: 'standard',
    above: (_, t) => [{label: t('quality.nav'), href: qualityPath}],
    back: () => standardsPath,
  })('choice', {
    path: choicePath(':edition'),
    async load(ctx: Ctx) {
      const {ability} = ctx.state.caller
      if (!canSome(ability, 'correct', 'QualityProgramme'))
        throw canSome(ability, 'read', 'QualityProgramme') ? forbidden() : notFound()
      const unit = await requireOwnAuditUnit(deps.db, ability, 'correct', 'QualityProgramme')
      const {edition, name} = orNotFound(findStandardsEdition(String(ctx.params.edition)))
      return {
        unitId: unit.id,
        edition,
        name: name[ctx.state.lang],
        choice: await readEditionChoice(deps.db, unit.id, edition),
      }
    },
    fields: {
      usedFrom: field.date({optional: true, help: true}),
      bands: field.textarea(1000, {optional: true, help: true, rows: 6}),
    },
    values: ({choice}) => choice,
    version: ({choice}) => choice?.version ?? 0,
    lead: ({name}) => ({name}),
    check: ({bands}) => (bands && !parseScoreBands(bands) ? [buildFieldError('bands', 'standard.invalidBands')] : []),
    run: (tx, {unitId, edition}, input, {version}) => saveEditionChoice(tx, {unitId, edition, ...input}, version),
    redirect: (_, {edition}) => `${standardsPath}?edition=${edition}`,
  })
}

/** Shows an edition of the standards to any user who may read quality assessments. */
async function showStandards(ctx: Ctx, deps: Deps): Promise<void> {
  const reader = getPageViewerContext(ctx, deps)
  if (!canSome(reader.ability, 'read', 'QualityAssessment')) throw notFound()
  const [unit] = await listOwnAuditUnits(deps.db, reader.ability, 'inspect', 'StandardEvidence')
  const unitId = unit?.id ?? ''
  const inUse = await loadUnitStandardsEdition(deps.db, unitId, reader.today)
  const {edition = inUse} = readFilters(parseQueryParams(ctx), {
    edition: (text) => findStandardsEdition(text) ?? undefined,
  })
  const use = {
    isInUse: edition === inUse,
    usedFrom: (await readEditionChoice(deps.db, unitId, edition.edition))?.usedFrom ?? null,
    bands: await readVerdictScoreBands(deps.db, unitId, edition),
  }
  show(ctx, deps, 'quality/standard/index', standardsPage(edition, use, reader))
}
