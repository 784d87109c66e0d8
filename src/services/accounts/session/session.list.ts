// The devices on which the reader is signed in.
import {defineList, instantValues} from '#services/lists'
import {confirmButton} from '#web'
import {requireSignedInAccount} from '../account/own-account.routes.ts'
import {describeDevice} from './device.ts'
import {listActiveSessions, loadSessionTimeouts} from './session.store.ts'

type Session = Awaited<ReturnType<typeof listActiveSessions>>[number]

const path = '/account/sessions'

export const sessionList = defineList<Session, ReturnType<typeof requireSignedInAccount>>({
  path,
  title: 'identity.session.title',
  allows: () => true,
  load: async (ctx) => requireSignedInAccount(ctx),
  isGrouped: false,
  exports: false,
  view: 'accounts/session/index',
  async open({deps: {db, clock}, today, lang, t}, {id, sessionId}) {
    const sessions = await listActiveSessions(db, id, {now: clock.now(), today})
    function nameDevice({agent}: Session): string {
      const {key, values} = describeDevice(agent)
      return t(key, values)
    }
    const endAll = {
      action: `${path}/removal`,
      label: t('identity.session.endAll'),
      what: t('identity.session.endAllWhat', {count: sessions.length}),
      follows: [t('identity.session.endAllFollows')],
      submit: t('identity.session.endAllSubmit'),
      danger: true as const,
    }
    return {
      columns: [
        {
          name: 'device',
          label: t('identity.session.device'),
          value: nameDevice,
          remarks: (row) => [row.id === sessionId && t('identity.session.this')],
        },
        {name: 'address', label: t('identity.session.address'), value: (row) => row.address},
        {
          name: 'createdAt',
          label: t('identity.session.began'),
          ...instantValues((row: Session) => row.createdAt, lang),
        },
        {
          name: 'lastSeenAt',
          label: t('identity.session.lastSeen'),
          ...instantValues((row: Session) => row.lastSeenAt, lang),
        },
      ],
      readPage: async () => ({rows: sessions, next: null, total: sessions.length}),
      rowActions: (row) => [
        confirmButton(
          {
            action: `${path}/${row.id}/removal`,
            label: t(row.id === sessionId ? 'layout.signOut' : 'identity.session.end'),
            what: t('identity.session.endWhat', {device: nameDevice(row)}),
          },
          t,
        ),
      ],
      page: async () => ({
        above: [{label: t('layout.account'), href: '/account'}],
        lead: t('identity.session.lead', await loadSessionTimeouts(db, today)),
        slots: {everywhere: confirmButton(endAll, t)},
      }),
    }
  },
})
