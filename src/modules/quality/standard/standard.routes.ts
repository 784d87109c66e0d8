import {canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {type Ctx, fact, type PageReader, queryOf, type Routes, readerOf, show} from '#web'
import {qualityTabs} from '../quality-tabs.ts'
import {type Edition, editions, findEdition, standardPath, standardsOn, standardsPath} from './standard.ts'

/** `/audit/quality/standards` */
function standardsPage(edition: Edition, {ability, lang, t}: PageReader) {
  const {from, to, scale, citation} = edition
  return {
    title: edition.name[lang],
    lead: to === null ? t('standard.inForce', {from}) : t('standard.ended', {from, to}),
    ...qualityTabs('standards', ability, t),
    editions: editions().map((other) => ({
      label: other.name[lang],
      href: `${standardsPath}?edition=${other.edition}`,
      current: other === edition,
    })),
    about: [
      fact(t('standard.instrument'), citation.instrument),
      fact(t('standard.use'), t(edition.use === 'assessment' ? 'standard.assessment' : 'standard.crosswalkOnly')),
      fact(t('standard.certainty'), t(`rules.certainty.${citation.certainty}`)),
    ],
    note: edition.note[lang],
    scale: {
      certainty: t(`rules.certainty.${scale.certainty}`),
      levels: scale.levels.map((level) => ({score: String(level.score), name: level[lang]})),
      notApplicable: scale.notApplicable,
      bands: scale.conclusion.bands.map((band) => ({name: band[lang], from: t('standard.from', {from: band.from})})),
    },
    parts: edition.parts.map((part) => ({
      name: part[lang],
      groups: edition.groups
        .filter((group) => group.part === part.code)
        .map((group) => ({
          code: group.code,
          name: group[lang],
          standards: edition.standards
            .filter((standard) => standard.group === group.code)
            .map((standard) => ({
              code: standard.code,
              name: standard[lang],
              // an external assessor finds the evidence beside each score instead
              href: canSome(ability, 'read', 'StandardEvidence')
                ? `${standardPath(standard.code)}?edition=${edition.edition}`
                : null,
              practices: standard.practices
                .filter(({code}) => code !== standard.code)
                .map((practice) => ({
                  text: practice[lang],
                  // shown only where it differs from that of the whole edition
                  certainty:
                    practice.certainty === citation.certainty ? null : t(`rules.certainty.${practice.certainty}`),
                })),
            })),
        })),
    })),
  }
}

export function standardRoutes(router: Routes, deps: Deps): void {
  // read before any page is shown, so that a wrong file is reported with its name and property
  editions()
  router.get(standardsPath, (ctx) => showStandards(ctx, deps))
}

/** For everybody who assesses the unit or is assessed. */
async function showStandards(ctx: Ctx, deps: Deps): Promise<void> {
  const reader = readerOf(ctx, deps)
  if (!canSome(reader.ability, 'read', 'QualityAssessment')) throw notFound()
  const edition = findEdition(queryOf(ctx).edition ?? '') ?? standardsOn(reader.today)
  show(ctx, deps, 'quality/standard/index', standardsPage(edition, reader))
}
