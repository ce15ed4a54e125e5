using Tomada.Api.Control;
using Tomada.Cli.Doctor;

namespace Tomada.Settlement.Tests.Clearing;

public sealed class DoctorNoticeTests
{
    [Theory]
    [InlineData("notice", 0)]
    [InlineData("warning", 1)]
    public void A_notice_does_not_change_the_exit_code(string severity, int code) => Assert.Equal(
        code,
        DoctorCommand.ExitCodeOf(new HealthAnswer(
            "br-aaa", Started: true, Ready: true, [new("any", "", severity, "", "")], [], [])));
}
