// The settings of the LibreOffice profile that is created for each conversion.

const property = (name: string, value: string) =>
  `<prop oor:name="${name}" oor:op="fuse"><value>${value}</value></prop>`
const item = (path: string, content: string) => `<item oor:path="/org.openoffice.${path}">${content}</item>`
const setting = (path: string, name: string, value: string) => item(path, property(name, value))

/**
 * Writer and Calc number 'never update links' differently. In LibreOffice's source, Writer's `UpdateLinks` is NEVER, MANUAL,
 * AUTOMATIC (sw/inc/linkenum.hxx), and Calc's `ScLkUpdMode` is LM_ALWAYS, LM_NEVER, LM_ON_DEMAND.
 */
const neverUpdateLinks = {writer: '0', calc: '1'}

/**
 * The content providers for local URL schemes. They replace LibreOffice's default list, so that it cannot open http,
 * ftp or smb URLs.
 */
const localProviders = Object.entries({
  file: 'FileContentProvider',
  'vnd.sun.star.expand': 'ExpandContentProvider',
  'vnd.sun.star.hier': 'HierarchyContentProvider',
  'vnd.sun.star.pkg': 'PackageContentProvider',
  'vnd.sun.star.zip': 'PackageContentProvider',
  'vnd.sun.star.tdoc': 'TransientDocumentsContentProvider',
}).map(
  ([scheme, service]) => `<node oor:name="${scheme}" oor:op="replace">
${property('ServiceName', `com.sun.star.ucb.${service}`)}${property('URLTemplate', scheme)}${property('Arguments', '')}</node>`,
)

/**
 * The LibreOffice settings for PDF conversion. They disable macros, link updates and network URLs, and select the Thai
 * locale for dates. Links to files are handled separately, by `removeLinks`.
 */
export const libreOfficeProfileXml = `<?xml version="1.0" encoding="UTF-8"?>
<oor:items xmlns:oor="http://openoffice.org/2001/registry">
${setting('Office.Common/Security/Scripting', 'DisableMacrosExecution', 'true')}
${setting('Office.Common/Security/Scripting', 'DisableActiveContent', 'true')}
${setting('Office.Common/Security/Scripting', 'BlockUntrustedRefererLinks', 'true')}
${setting('Office.Writer/Content/Update', 'Link', neverUpdateLinks.writer)}
${setting('Office.Calc/Content/Update', 'Link', neverUpdateLinks.calc)}
${setting('Setup/L10N', 'ooSetupSystemLocale', 'th-TH')}
${item(
  'ucb.Configuration/ContentProviders/Local/SecondaryKeys',
  `<node oor:name="Office" oor:op="replace"><node oor:name="ProviderData">${localProviders.join('')}</node></node>`,
)}
</oor:items>`
