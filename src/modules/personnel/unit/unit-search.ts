// The global search source for open units, matched by Thai name, English name or abbreviation.
import {can, canSome, translateGlossaryTermsToEnglish} from '#core'
import {createObjectCache} from '#lib'
import type {SearchSource} from '#services/search'
import {buildNormalisedSearchText} from '#thai'
import {isSubunitWithinOffice, unitsPath} from './unit.ts'
import {loadUnitDirectoryOnDate, type UnitDirectory} from './unit-directory.ts'

const withoutDots = (text: string) => text.replaceAll('.', '')

/**
 * Lists the units that are not closed, with their names and abbreviations normalised for searching. Offices are sorted
 * before the work groups within offices.
 */
const searchedUnitsOf = (directory: UnitDirectory) =>
  [...directory.values()]
    .filter(({closedOn}) => closedOn === null)
    .sort((one, other) => Number(isSubunitWithinOffice(one)) - Number(isSubunitWithinOffice(other)))
    .map((unit) => ({
      unit,
      nameKey: buildNormalisedSearchText(unit.name, translateGlossaryTermsToEnglish(unit.name)),
      shortKey: withoutDots(buildNormalisedSearchText(unit.abbreviation ?? '')),
    }))

const cachedUnits = createObjectCache<UnitDirectory, ReturnType<typeof searchedUnitsOf>>(1)
const searchedUnits = (directory: UnitDirectory) => cachedUnits(directory, '', () => searchedUnitsOf(directory))

export const unitSearchSource: SearchSource = {
  kind: 'units',
  may: (ability) => canSome(ability, 'read', 'Unit'),
  async find(db, ability, {words, after, limit}) {
    const found = searchedUnits(await loadUnitDirectoryOnDate(db))
      .filter(({nameKey, shortKey}) =>
        words.every((word) => nameKey.includes(word) || shortKey.includes(withoutDots(word) || word)),
      )
      .map(({unit}) => unit)
      .filter((unit) => can(ability, 'read', 'Unit', unit))
    const start = found.findIndex(({id}) => id === after) + 1
    return found.slice(start, start + limit).map(({id, label, abbreviation}) => ({
      href: `${unitsPath}/${id}`,
      title: label,
      under: abbreviation,
      day: null,
      place: id,
    }))
  },
  /**
   * Lists agency abbreviations, without the province suffix, as search synonyms of their names. For example, สขจ.มห
   * makes สขจ a synonym of ขนส่งจังหวัด.
   */
  shortForms: async (db) =>
    searchedUnits(await loadUnitDirectoryOnDate(db)).flatMap(
      ({unit: {kind, name, abbreviation}}): [string, string][] => {
        if (kind !== 'agency' || !abbreviation) return []
        const short = withoutDots(abbreviation.replace(/\.[^.]{2,}\.?$/, ''))
        return [
          [buildNormalisedSearchText(short), name.replace(/^(?:สำนักงาน|ที่ทำการ)(?!จังหวัด)|(?<=จังหวัด).*/g, '') || name],
        ]
      },
    ),
}
