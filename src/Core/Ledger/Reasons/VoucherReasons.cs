namespace Tomada.Ledger;

/// <summary>Rejections of vouchers, reports, restores and closings.</summary>
internal static class VoucherReasons
{
    public static ReasonTexts[] All { get; } =
    [
        new(ReasonCode.VoucherNotSigned, OutcomeCode.NotAllowed,
            "voucher: it is not signed by a key that {home} had at {at}",
            "voucher: não foi assinado por uma chave que {home} tinha em {at}",
            "The voucher is not signed by a key that {home} had as a member at {at}. Ask that "
            + "company for a new voucher.",
            "A autorização não está assinada com uma chave que {home} tinha como membro em {at}. "
            + "Peça uma nova autorização a essa empresa."),
        new(ReasonCode.VoucherDiffers, OutcomeCode.OutOfRules,
            "{field}: the voucher does not cover {value}",
            "{field}: o voucher não cobre {value}",
            "The voucher does not cover the {field} {value}. Use the voucher that was issued "
            + "for this session.",
            "A autorização não cobre {value} (campo {field}). Use a autorização emitida para esta "
            + "sessão."),
        new(ReasonCode.VoucherCapOutOfRange, OutcomeCode.OutOfRules,
            "voucher: the cap {cap} is not between 0 and {most}",
            "voucher: o teto {cap} não está entre 0 e {most}",
            "The voucher's cap, {cap}, is not between 0 and {most}. Ask the eMSP for a "
            + "voucher with a valid cap.",
            "O máximo autorizado, {cap}, não está entre 0 e {most}. Peça à eMSP uma autorização "
            + "com um valor válido."),
        new(ReasonCode.VoucherExpired, OutcomeCode.WrongState,
            "voucher: it expired at {deadline}",
            "voucher: expirou em {deadline}",
            "The voucher expired at {deadline}, so its session can no longer be reported or "
            + "revoked. Settle it with the eMSP outside the ledger.",
            "A autorização expirou em {deadline}, e a sessão não pode mais ser registrada nem "
            + "revogada. Acerte-a com a eMSP fora do livro-razão."),
        new(ReasonCode.VoucherUsed, OutcomeCode.AlreadyExists,
            "voucher: it was reported as attempt {attempt}",
            "voucher: já foi informado como tentativa {attempt}",
            "The voucher was already reported as attempt {attempt}. To correct the CDR, "
            + "revoke it first. A voucher has at most 9 attempts.",
            "A autorização já foi registrada como tentativa {attempt}. Para corrigir o CDR, "
            + "revogue-o antes. Uma autorização tem no máximo 9 tentativas."),
        new(ReasonCode.OwnVoucher, OutcomeCode.NotAllowed,
            "voucher: {company} issued it to itself",
            "voucher: {company} o emitiu para si mesma",
            "{company} is both the eMSP and the CPO of this session. Do not report it: the "
            + "company's own node records it.",
            "{company} é a eMSP e a operadora desta sessão. Não a envie: o próprio nó da empresa a "
            + "registra."),
        new(ReasonCode.StartOutsideVoucher, OutcomeCode.OutOfRules,
            "periods: the start {at} is outside the voucher's {window}",
            "periods: o início {at} está fora do prazo do voucher, {window}",
            "The session starts at {at}, but the voucher allows a start only within {window}. "
            + "Ask the eMSP for a voucher for that time.",
            "A sessão começa em {at}, mas a autorização só permite começar em {window}. Peça à "
            + "eMSP uma autorização para esse horário."),
        new(ReasonCode.TariffContentMissing, OutcomeCode.NotFound,
            "content: the tariff with the hash {hash} is missing",
            "content: falta a tarifa com o hash {hash}",
            "The tariff with the hash {hash} is not in the state, or the report contains a "
            + "different one. Send the report again with that tariff's content.",
            "A tarifa com o hash {hash} não está no livro-razão, ou o registro traz outra. Envie-o "
            + "novamente com o conteúdo dessa tarifa."),
        new(ReasonCode.PeriodActivityWrong, OutcomeCode.OutOfRules,
            "periods: period {number} is neither charging nor parking without energy",
            "periods: o período {number} não é recarga nem permanência sem energia",
            "Period {number} of the report is invalid. Report it as charging, or as parking "
            + "with 0 Wh.",
            "O período {number} do registro é inválido. Informe-o como recarga, ou como "
            + "estacionamento com 0 Wh."),
        new(ReasonCode.SessionTooLong, OutcomeCode.OutOfRules,
            "end: {end} is after {latest}",
            "end: {end} é depois de {latest}",
            "The session ends at {end}, and the latest allowed end is {latest}. Check the "
            + "charging station's clock, or report an earlier end.",
            "A sessão termina em {end}, e o fim mais tardio permitido é {latest}. Confira o "
            + "relógio da estação de recarga ou informe um fim anterior."),
        new(ReasonCode.NoReport, OutcomeCode.NotFound,
            "session: no voucher was reported for it",
            "session: nenhum voucher foi informado para ela",
            "The ledger's current state has no session with this ID that its CPO reported, and "
            + "only those can be revoked. Check with 'tomada company cdrs'.",
            "O estado atual do livro-razão não tem uma sessão com este ID registrada pela "
            + "operadora, e só essas podem ser revogadas. Confira com 'tomada company cdrs'."),
        new(ReasonCode.RevokedBefore, OutcomeCode.WrongState,
            "session: it was revoked at {at}",
            "session: foi revogada em {at}",
            "The CDR was already revoked at {at}. To bill the session, report it with the "
            + "next attempt number.",
            "O CDR já foi revogado em {at}. Para cobrar a sessão, registre-a com o próximo número "
            + "de tentativa."),
        new(ReasonCode.RefundUnpaid, OutcomeCode.WrongState,
            "session: its refund in period {period} is not paid",
            "session: o reembolso dela no período {period} não foi pago",
            "Period {period} netted a refund for this session, and your payments "
            + "in it are not confirmed. Pay them, then bill the session again.",
            "O período {period} compensou um reembolso desta sessão, e seus pagamentos nele não "
            + "estão confirmados. Pague-os e cobre a sessão novamente."),
        new(ReasonCode.NothingToCredit, OutcomeCode.NotFound,
            "session: nothing is owed for it",
            "session: nada é devido por ela",
            "The ledger's current state has no charge with this ID for which anything is owed. "
                + "Check the ID with 'tomada company cdrs'. If the charge has only just left the "
                + "ledger, try again to credit it outside the ledger.",
            "O estado atual do livro-razão não tem uma cobrança com este ID e com valor devido. "
            + "Confira o ID com 'tomada company cdrs'. Se a cobrança acabou de sair do "
            + "livro-razão, tente novamente para estorná-la fora dele."),
        new(ReasonCode.OwedOutOfRange, OutcomeCode.OutOfRules,
            "owed: {owed} is not between 0 and {most}",
            "owed: {owed} não está entre 0 e {most}",
            "The charge cannot be lowered to {owed}. Choose an amount between 0 and {most}.",
            "A cobrança não pode ser reduzida para {owed}. Escolha um valor entre 0 e {most}."),
        new(ReasonCode.CreditBeforeAcceptance, OutcomeCode.WrongState,
            "session: its CDR is not accepted yet",
            "session: o CDR dela ainda não foi aceito",
            "The eMSP has not accepted this CDR yet, so it can be credited only in full. Wait "
                + "until it is accepted, or bill the session again.",
            "A eMSP ainda não aceitou este CDR, que só pode ser estornado por inteiro. Aguarde a "
            + "aceitação ou cobre a sessão novamente."),
        new(ReasonCode.ChangedTooOften, OutcomeCode.LimitExceeded,
            "session: {periods} periods have netted changes of it",
            "session: {periods} períodos já compensaram alterações dela",
            "More than {periods} periods have netted changes of this charge, which is the limit. "
                + "Settle a further credit outside the ledger.",
            "Mais de {periods} períodos já compensaram alterações desta cobrança, que é o limite. "
            + "Acerte um novo estorno fora do livro-razão."),
        new(ReasonCode.MostOutOfRange, OutcomeCode.OutOfRules,
            "most: {most} is not an amount of zero or more in {currency}",
            "most: {most} não é um valor de zero ou mais em {currency}",
            "The session cannot be limited to {most}. Use an amount of zero or more in "
                + "{currency}.",
            "A sessão não pode ser limitada a {most}. Use um valor de zero ou mais em {currency}."),
        new(ReasonCode.PeriodsUnpaid, OutcomeCode.LimitExceeded,
            "period: {company} has open payments in {count} periods",
            "period: {company} tem pagamentos em aberto em {count} períodos",
            "You cannot close this period by hand, because {company} has open payments in {count} "
            + "periods. Wait until one of them is paid, or until the month ends.",
            "Você não pode fechar este período manualmente, pois {company} tem pagamentos em "
            + "aberto em {count} períodos. Aguarde o pagamento de um deles ou o fim do mês."),
        new(ReasonCode.StandingVoucherUsedUp, OutcomeCode.LimitExceeded,
            "voucher: {total} is more than the {left} that its standing voucher has left",
            "voucher: {total} é mais do que os {left} que restam no voucher permanente",
            "The session needs {total}, but the eMSP's standing voucher has only {left} left. Ask "
                + "the eMSP for a voucher for this session.",
            "A sessão precisa de {total}, mas restam só {left} na autorização permanente da eMSP. "
            + "Peça à eMSP uma autorização para esta sessão."),
        new(ReasonCode.RecordArchived, OutcomeCode.WrongState,
            "record: it is archived at position {position} of batch {batch}",
            "registro: está arquivado na posição {position} do lote {batch}",
            "The trip or session is archived at position {position} of batch {batch}, and was "
                + "not restored. Try again in a moment.",
            "A viagem ou sessão está arquivada na posição {position} do lote {batch} e não foi "
            + "restaurada. Tente novamente em instantes."),
        new(ReasonCode.BatchUnknown, OutcomeCode.NotFound,
            "batch: the archive has no batch {batch}",
            "batch: o arquivo não tem o lote {batch}",
            "The archive has no batch {batch}. If it has expired, its records can no longer "
                + "be changed.",
            "O arquivo não tem o lote {batch}. Se ele expirou, seus registros não podem mais ser "
            + "alterados."),
        new(ReasonCode.ArchiveProofWrong, OutcomeCode.OutOfRules,
            "record: it is not the one at position {position} of batch {batch}",
            "record: não é o da posição {position} do lote {batch}",
            "The record or its proof does not match position {position} of batch {batch}. Get "
                + "the record from another node.",
            "O registro ou sua prova não corresponde à posição {position} do lote {batch}. Obtenha "
            + "o registro de outro nó."),
        new(ReasonCode.RestoredBefore, OutcomeCode.AlreadyExists,
            "record: position {position} of batch {batch} was restored before",
            "record: a posição {position} do lote {batch} já foi restaurada",
            "The record at position {position} of batch {batch} was already restored. Its "
                + "current version is in the state or in a later batch.",
            "O registro na posição {position} do lote {batch} já foi restaurado. Sua versão atual "
            + "está no livro-razão ou em um lote posterior."),
    ];
}
