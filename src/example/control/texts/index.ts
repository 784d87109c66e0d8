import {chooseDemoTextsByLanguage} from '../../language.ts'
import {control as englishControl} from './en/control.ts'
import {control as thaiControl} from './th/control.ts'

export const controlText = chooseDemoTextsByLanguage(thaiControl, englishControl)
