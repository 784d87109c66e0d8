import {chooseDemoTextsByLanguage} from '../../language.ts'
import {rounds as englishRounds} from './en/rounds.ts'
import {rounds as thaiRounds} from './th/rounds.ts'

export const roundsText = chooseDemoTextsByLanguage(thaiRounds, englishRounds)
