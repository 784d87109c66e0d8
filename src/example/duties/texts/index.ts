import {chooseDemoTextsByLanguage} from '../../language.ts'
import {ethics as englishEthics} from './en/ethics.ts'
import {openness as englishOpenness} from './en/openness.ts'
import {pmqa as englishPmqa} from './en/pmqa.ts'
import {ethics as thaiEthics} from './th/ethics.ts'
import {openness as thaiOpenness} from './th/openness.ts'
import {pmqa as thaiPmqa} from './th/pmqa.ts'

export const ethicsText = chooseDemoTextsByLanguage(thaiEthics, englishEthics)
export const opennessText = chooseDemoTextsByLanguage(thaiOpenness, englishOpenness)
export const pmqaText = chooseDemoTextsByLanguage(thaiPmqa, englishPmqa)
