import {chooseDemoTextsByLanguage} from '../../language.ts'
import {quality as englishQuality} from './en/quality.ts'
import {quality as thaiQuality} from './th/quality.ts'

export const qualityText = chooseDemoTextsByLanguage(thaiQuality, englishQuality)
