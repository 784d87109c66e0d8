import {chooseCatalogue} from '../../language.ts'
import {rounds as englishRounds} from './en/rounds.ts'
import {rounds as thaiRounds} from './th/rounds.ts'

export const roundsText = chooseCatalogue(thaiRounds, englishRounds)
