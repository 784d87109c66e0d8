import type {Option} from '#web'
import {levelsByPositionType, positionLevels, positionTypes} from './position-level.ts'

export const listTypesOfLevel = (level: string): string[] =>
  positionTypes.filter((type) => levelsByPositionType[type].some((each) => each === level))

/**
 * Builds the options of a level, each offered only with its position types in the field `typeField`.
 * @param impliedType the type that applies while that field is empty, if it is known
 */
export const buildLevelOptions = (typeField: string, impliedType?: string | null): Option[] =>
  positionLevels.map((level) => {
    const types = listTypesOfLevel(level)
    const fitsEmpty = !impliedType || types.includes(impliedType)
    return {value: level, label: level, onlyIf: {field: typeField, is: fitsEmpty ? ['', ...types] : types}}
  })
